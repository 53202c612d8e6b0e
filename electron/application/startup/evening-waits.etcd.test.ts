import { expect, it } from 'vitest'
import { newId } from '#shared/base/ids'
import { usualHoldRules } from '#shared/house-seats/rules'
import { startDrawerVenue } from '../../tools/testing/drawer-venue'
import { enrolOlderTill } from '../../tools/testing/older-till'
import { openPackage } from '../../tools/testing/season-venue'
import { cash, newSale } from '../../tools/testing/terminal'

it('withholds data that an older till would misread, until new features are enabled', async () => {
  await using venue = await startDrawerVenue({ isRaised: false })
  const { manager } = await venue.start()
  await enrolOlderTill(venue.keys)
  await expect.poll(async () => (await manager.system.welcome()).awaitedFormats).toContain('changes')
  const key = { keyId: newId(), name: 'Turnstile', perMinute: 60 }
  const place = { eventId: 'any', areaId: 'any', slot: 0, ticketType: 'any', priceType: 'any' }
  const { eventId, ...choice } = place
  const guests = [{ name: 'Ada', count: 1, host: '' }]
  const ids = { operationId: newId(), basketId: newId(), orderId: newId() }
  const start = '2099-01-01T20:00:00.000Z'
  const asVenue = { tax: null, fee: null }
  for (const step of [
    () => manager.apiKeys.create({ ...key, task: 'door' }),
    () => manager.apiKeys.create({ ...key, task: 'sell', sharePercent: 25 }),
    () => manager.apiKeys.setShare({ keyId: key.keyId, sharePercent: 25 }),
    () => manager.blocks.unblockIntoBasket({ ...ids, wanted: [place] }),
    () => manager.holds.setRules({ operationId: newId(), seen: usualHoldRules, wanted: usualHoldRules }),
    () => manager.holds.addGuests({ eventId, from: { kind: 'press', reason: '' }, reason: 'Press', guests }),
    () => manager.packs.enter({ eventId, orderId: newId(), blank: 101, choice, method: 'cash' }),
    () => manager.selling.commit({ ...newSale(), payments: cash(1), collector: { customerName: 'Ada' } }),
    () => manager.cancelling.postpone({ eventId: 'any', seenStart: start, start }),
    () => manager.waiting.enter({ operationId: newId(), eventId: 'any', username: 'any', count: 1 }),
    () => manager.settings.setCharges({ productionId: 'any', seen: asVenue, wanted: asVenue }),
    () => openPackage(manager, 'spring', ['any', 'other']),
    () => manager.reports.closeMonth({ month: '2020-01' }),
  ])
    await expect(step()).rejects.toMatchObject({ code: 'HOUSE_NOT_RAISED' })
  expect(await manager.apiKeys.create({ ...key, task: 'sell' })).toMatchObject({ key })
})
