import { it } from 'vitest'
import { expectAllTold } from '../../tools/testing/limited-mailing'

it('tells 40 guests through a server that takes 25 a day, and knows at once whom to call', async () => {
  await expectAllTold({ early: 30, later: 10, perDay: 25, today: 24 })
}, 180_000)
