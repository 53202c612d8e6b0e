import { it } from 'vitest'
import { expectAllTold } from '../../tools/testing/limited-mailing'

it('notifies 800 customers through a server limited to 500 a day, and immediately lists the ones to phone', async () => {
  const figures = await expectAllTold({ early: 600, later: 200, perDay: 500, today: 480 })
  process.stdout.write(`${JSON.stringify(figures)}\n`)
}, 600_000)
