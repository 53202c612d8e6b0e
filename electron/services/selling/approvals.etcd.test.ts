import { beforeEach, describe, expect, it } from 'vitest'
import { newId } from '#shared/base/ids'
import type { Order } from '#shared/orders/order'
import { keyspace } from '../../data/keyspace'
import { cash, newSale, seats, type TestTerminal } from '../../tools/testing/terminal'
import { smallVenue } from '../../tools/testing/venue'
import { venueForEachTest } from '../../tools/testing/venue-for-each-test'
import type { Approved } from './seller'

const { eventId, hall } = smallVenue
const venue = venueForEachTest()
let till: TestTerminal
/** Without approval. */
let cashier: Approved
/** The same cashier with a supervisor's approval. */
let approved: Approved

beforeEach(async () => {
  till = await venue.start()
  const { username, name } = till.seller
  cashier = { username, name, approvedBy: undefined }
  approved = { username, name, approvedBy: 'ines' }
  for (const [priceType, price] of [
    ['comp', 'Comp'],
    ['carer', 'Carer'],
  ] as const)
    await till.events.addPrice(approved, {
      eventId,
      type: hall.ticketType,
      price: { priceType, name: price, priceMinor: 0 },
    })
  await till.caughtUp()
})

const as = (priceType: string, ...slots: number[]) => seats(...slots).map(seat => ({ ...seat, priceType }))
const place = (slot: number) => ({ eventId, areaId: hall.areaId, slot })
const needed = { code: 'APPROVAL_NEEDED' }
const step = ({ orderId }: Order) => ({ orderId, operationId: newId() })
const inAnHour = () => new Date(Date.now() + 3_600_000).toISOString()

async function held(priceType: string, ...slots: number[]) {
  const sale = newSale()
  await till.selling.hold(cashier, { ...sale, wanted: as(priceType, ...slots) })
  return sale
}

async function sold(...slots: number[]): Promise<Order> {
  const payments = cash(slots.length * hall.adultMinor)
  return (await till.selling.commit(cashier, { ...(await held('adult', ...slots)), payments })).order
}

describe('complimentary tickets', () => {
  it('need supervisor approval to be sold, reserved or invoiced, and the audit trail shows who approved', async () => {
    const sale = await held('comp', 0, 1)
    const made = { ...sale, payments: cash(0) }
    await expect(till.selling.commit(cashier, made)).rejects.toMatchObject(needed)
    await expect(till.selling.reserve(cashier, { ...sale, until: inAnHour() })).rejects.toMatchObject(needed)
    const { order } = await till.selling.commit(approved, made)
    expect(order.status).toBe('sold')
    const { kvs } = await venue.keys.range('audit:', 'audit;')
    expect(keyspace.audit.read(kvs.at(-1) as (typeof kvs)[number])).toMatchObject({
      action: 'sale',
      detail: { approvedBy: 'ines' },
    })
  })

  it('need approval to be sold in one step', async () => {
    const sale = { orderId: newId(), wanted: as('comp', 4), expectedMinor: 0, payments: cash(0) }
    await expect(till.selling.sellAtOnce(cashier, sale)).rejects.toMatchObject(needed)
    expect((await till.selling.sellAtOnce(approved, sale)).order.status).toBe('sold')
  })

  it('need no approval if the venue makes them free for everyone eligible', async () => {
    const { order } = await till.selling.commit(cashier, { ...(await held('carer', 2)), payments: cash(0) })
    expect(order.lines[0]).not.toHaveProperty('isComp')
  })
})

describe('refunding money', () => {
  const back = { payments: [], to: { method: 'cash' as const } }

  it('needs approval, whether by a refund or by an exchange for comps or cheaper tickets', async () => {
    const order = await sold(0, 1)
    const refund = { ...step(order), places: [place(0)], amountMinor: hall.adultMinor, to: back.to }
    await expect(till.selling.refund(cashier, refund)).rejects.toMatchObject(needed)
    for (const priceType of ['comp', 'child', 'carer']) {
      const { basketId } = await held(priceType, 5)
      const exchange = { ...step(order), from: [place(1)], basketId, ...back }
      await expect(till.selling.exchange(cashier, exchange)).rejects.toMatchObject(needed)
      await till.selling.release(basketId)
    }
    const after = await till.selling.refund(approved, refund)
    expect(after.refunds).toMatchObject([{ amountMinor: hall.adultMinor }])
  })

  it('needs no approval if nothing is refunded: another seat at the same price, or another seat for a comp', async () => {
    const order = await sold(0)
    const { basketId } = await held('adult', 6)
    const moved = await till.selling.exchange(cashier, {
      ...step(order),
      from: [place(0)],
      basketId,
      ...back,
    })
    expect(moved.lines).toMatchObject([{ slot: 6 }])
    const free = await till.selling.commit(approved, { ...(await held('comp', 8)), payments: cash(0) })
    const other = await held('comp', 9)
    const again = { ...step(free.order), from: [place(8)], basketId: other.basketId, ...back }
    expect((await till.selling.exchange(cashier, again)).lines).toMatchObject([{ slot: 9 }])
  })

  it('needs no approval for a sale that was just made, but does after the time limit', async () => {
    expect(await till.selling.void(cashier, step(await sold(0)))).toMatchObject({ status: 'void' })
    const late = await sold(1)
    const text = keyspace.config.selling.encode({ holdTtlMs: 600_000, voidWithinMs: 0 })
    await venue.keys.txn({
      compare: [],
      success: [{ op: 'put', key: keyspace.config.selling.key(), value: text }],
      failure: [],
    })
    await till.caughtUp()
    await expect(till.selling.void(cashier, step(late))).rejects.toMatchObject(needed)
    const [payment] = late.payments
    const toCard = { ...step(late), paymentId: payment?.paymentId ?? '', method: 'card' as const }
    await expect(till.selling.correctPayment(cashier, toCard)).rejects.toMatchObject(needed)
    expect(await till.selling.void(approved, step(late))).toMatchObject({ status: 'void' })
  })
})
