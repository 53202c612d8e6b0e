import { it } from 'vitest'
import { expectAllTold } from '../../tools/testing/limited-mailing'

it('notifies 40 customers through a server limited to 25 a day, and immediately lists the ones to phone', async () => {
  await expectAllTold({ early: 30, later: 10, perDay: 25, today: 24 })
}, 180_000)
