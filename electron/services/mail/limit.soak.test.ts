import { it } from 'vitest'
import { expectAllTold } from '../../tools/testing/limited-mailing'

it('tells 800 guests through a server that takes 500 a day, and knows at once whom to call', async () => {
  const figures = await expectAllTold({ early: 600, later: 200, perDay: 500, today: 480 })
  process.stdout.write(`${JSON.stringify(figures)}\n`)
}, 600_000)
