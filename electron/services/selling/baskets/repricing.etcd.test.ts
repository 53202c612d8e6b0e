import { beforeEach, describe, expect, it } from 'vitest'
import { newId } from '#shared/base/ids'
import { keyspace } from '../../../data/keyspace'
import { cash, newSale, seats, type TestTerminal } from '../../../tools/testing/terminal'
import { smallVenue } from '../../../tools/testing/venue'
import { venueForEachTest } from '../../../tools/testing/venue-for-each-test'
import type { Approved } from '../seller'

const { eventId, hall } = smallVenue
const place = (slot: number) => ({ eventId, areaId: hall.areaId, slot })
const why = { reason: 'Press' }
const said = { ...why, approvedBy: 'ines' }

const venue = venueForEachTest()
let till: TestTerminal
/** A cashier with a manager's approval. */
let cashier: Approved

beforeEach(async () => {
  till = await venue.start()
  cashier = { ...till.seller, approvedBy: 'ines' }
})

const records = async () => {
  const { kvs } = await venue.keys.range('audit:', 'audit;')
  return kvs.map(kv => keyspace.audit.read(kv))
}

describe('a repriced ticket', () => {
  it('is a comp at zero, with the approver and reason stored on the ticket and in the audit trail', async () => {
    const sale = newSale()
    await till.selling.hold(till.seller, { ...sale, wanted: seats(0, 1) })
    const step = { operationId: newId(), basketId: sale.basketId, places: [place(0)], priceMinor: 0, ...why }
    const basket = await till.selling.reprice(cashier, step)
    expect(basket.stored.lines).toMatchObject([
      { priceMinor: 0, repriced: { listedMinor: hall.adultMinor, ...said } },
      { priceMinor: hall.adultMinor },
    ])
    const { order } = await till.selling.commit(till.seller, { ...sale, payments: cash(hall.adultMinor) })
    expect(order).toMatchObject({
      totalMinor: hall.adultMinor,
      lines: [{ repriced: { reason: 'Press' } }, {}],
    })
    expect(await records()).toMatchObject([
      {
        action: 'comp',
        detail: { ...said, places: 1, fromMinor: hall.adultMinor, toMinor: 0, currency: 'EUR' },
      },
      { action: 'sale' },
    ])
  })

  it('is repriced once, and can be reset to its list price', async () => {
    const sale = newSale()
    await till.selling.hold(till.seller, { ...sale, wanted: seats(0) })
    const of = { basketId: sale.basketId, places: [place(0)], ...why }
    const step = { ...of, operationId: newId(), priceMinor: 10_00 }
    await till.selling.reprice(cashier, step)
    await till.selling.reprice(cashier, step)
    expect((await records()).map(({ action }) => action)).toEqual(['price-changed'])

    await till.selling.reprice(cashier, { ...of, operationId: newId(), priceMinor: 12_00 })
    const basket = await till.selling.reprice(cashier, { ...of, operationId: newId() })
    expect(basket.stored.lines).toMatchObject([{ priceMinor: hall.adultMinor }])
    expect(basket.stored.lines[0]).not.toHaveProperty('repriced')
    await till.selling.release(sale.basketId)
  })

  it('is refused for a place that is not in the basket', async () => {
    const sale = newSale()
    await till.selling.hold(till.seller, { ...sale, wanted: seats(0) })
    const step = { operationId: newId(), basketId: sale.basketId, places: [place(0), place(5)], ...why }
    await expect(till.selling.reprice(cashier, { ...step, priceMinor: 0 })).rejects.toMatchObject({
      code: 'BASKET_CHANGED',
    })
    await till.selling.release(sale.basketId)
  })

  it('matches the stored basket after a lost response', async () => {
    const proxy = await venue.proxy()
    await using far = await venue.start('T02', { endpoints: [proxy.address] })
    const sale = newSale()
    await far.selling.hold(far.seller, { ...sale, wanted: seats(3) })
    const step = {
      operationId: newId(),
      basketId: sale.basketId,
      places: [place(3)],
      ...why,
      priceMinor: 5_00,
    }
    proxy.dropNextAnswer()
    await far.selling.reprice(far.seller, step).catch(() => {})
    await proxy.resume()
    const basket = await far.selling.reprice(far.seller, step)
    expect(basket.stored.lines).toMatchObject([{ priceMinor: 5_00 }])
    expect((await records()).map(({ action }) => action)).toEqual(['price-changed'])
    await far.selling.commit(far.seller, { ...sale, payments: cash(5_00) })
  })
})
