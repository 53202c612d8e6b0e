import { expect, it } from 'vitest'
import { newId } from '#shared/base/ids'
import { systemClock } from '../terminal/clock'
import { startApp } from '../testing/app'
import { houseForEachTest } from '../testing/house-for-each-test'

const house = houseForEachTest()

it('lists what is over by the clock of the till', async () => {
  let passedMs = 0
  const clock = { ...systemClock, now: () => Date.now() + passedMs }
  await using terminal = await startApp(house.cluster, { namespace: house.namespace, clock })
  const page = terminal.page()
  await page.session.setUp({ operationId: newId(), name: 'Ines', username: 'ines', password: 'lighthouse-7' })
  const over = async () => (await page.events.list({ which: 'over', offset: 0, limit: 10 })).events.length
  expect(await over()).toBe(0)
  passedMs = 30 * 86_400_000
  expect(await over()).toBe(1)
})
