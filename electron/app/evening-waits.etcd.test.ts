import { expect, it } from 'vitest'
import { newId } from '#shared/base/ids'
import { startDrawerHouse } from '../testing/drawer-house'
import { enrolOlderTill } from '../testing/older-till'

it('keeps back what an older till would misread, until the house is switched on', async () => {
  await using house = await startDrawerHouse({ isRaised: false })
  const { manager } = await house.start()
  await enrolOlderTill(house.keys)
  await expect.poll(async () => (await manager.system.welcome()).isSwitchedOn).toBe(false)
  const key = { keyId: newId(), name: 'Turnstile', perMinute: 60 }
  const place = { eventId: 'any', areaId: 'any', slot: 0, ticketType: 'any', priceType: 'any' }
  const ids = { operationId: newId(), basketId: newId(), orderId: newId() }
  const start = '2099-01-01T20:00:00.000Z'
  for (const step of [
    () => manager.apiKeys.create({ ...key, task: 'door' }),
    () => manager.blocks.unblockIntoBasket({ ...ids, wanted: [place] }),
    () => manager.cancelling.postpone({ eventId: 'any', seenStart: start, start }),
    () => manager.waiting.enter({ operationId: newId(), eventId: 'any', username: 'any', count: 1 }),
  ])
    await expect(step()).rejects.toMatchObject({ code: 'HOUSE_NOT_RAISED' })
  expect(await manager.apiKeys.create({ ...key, task: 'sell' })).toMatchObject({ key })
})
