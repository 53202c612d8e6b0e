import { expect, it } from 'vitest'
import { newId } from '#shared/base/ids'
import { put } from '../../cluster/etcd/txn'
import { keyspace } from '../../data/keyspace'
import { systemClock } from '../../platform/clock'
import { closeShift, openShift } from '../../tools/testing/shifts'
import { cash, seats, type TestTerminal } from '../../tools/testing/terminal'
import { smallVenue } from '../../tools/testing/venue'
import { venueForEachTest } from '../../tools/testing/venue-for-each-test'

const venue = venueForEachTest()
const { adultMinor } = smallVenue.hall

async function start(id: string, days = () => 0) {
  const now = Date.now()
  return venue.start(id, {
    clock: { ...systemClock, now: () => now + days() * 86_400_000 },
    version: '0.9.0',
  })
}

async function sell({ selling, seller }: TestTerminal) {
  const sale = { orderId: newId(), wanted: seats(0), expectedMinor: adultMinor, payments: cash(adultMinor) }
  return (await selling.sellAtOnce(seller, sale)).order
}

it('takes cash without a shift after the office has closed yesterday’s, if the venue does not require shifts', async () => {
  let days = 0
  const [till, office] = [await start('T01', () => days), await start('T02', () => days)]
  const shift = await openShift(till, 1, 0)
  days = 1
  await closeShift(office, shift, {})
  await till.caughtUp()
  expect((await sell(till)).shift).toBeUndefined()
})

it('keeps a payment’s original state after a correction, so that its closed shift can be recalculated', async () => {
  const till = await start('T01')
  const shift = await openShift(till, 1, 0)
  const { orderId } = await sell(till)
  await closeShift(till, shift, { EUR: adultMinor })
  const step = { orderId, operationId: newId(), paymentId: `${orderId}.1` }
  const { payments } = await till.selling.correctPayment(till.seller, { ...step, method: 'card' })
  expect(payments).toMatchObject([
    { method: 'card', corrected: [{ operationId: step.operationId, method: 'cash', shift }] },
  ])
})

it.each([
  { when: 'on the same day', later: 0, joins: true },
  { when: 'on the next day', later: 1, joins: false },
])(
  'keeps a card payment without a shift on its day when it is corrected to cash $when',
  async ({ later, joins }) => {
    let days = 0
    const till = await start('T01', () => days)
    const orderId = newId()
    const payments = [{ method: 'card' as const, amountMinor: adultMinor }]
    await till.selling.sellAtOnce(till.seller, {
      orderId,
      wanted: seats(0),
      expectedMinor: adultMinor,
      payments,
    })
    days = later
    const shift = await openShift(till, 1, 0)
    const step = { orderId, operationId: newId(), paymentId: `${orderId}.1`, method: 'cash' as const }
    const [payment] = (await till.selling.correctPayment(till.seller, step)).payments
    expect(payment?.method).toBe('cash')
    expect(payment?.shift).toEqual(joins ? shift : undefined)
  },
)

it('keeps the rounding of cash that is corrected to cash', async () => {
  const { selling } = keyspace.config
  const fee = { name: 'Fee', perTicketMinor: 2, currency: 'EUR' }
  const settings = put(selling.key(), selling.encode({ holdTtlMs: 60_000, fee, roundsEuro: true }))
  await venue.keys.txn({ compare: [], success: [settings] })
  const till = await start('T01')
  const [orderId, dueMinor] = [newId(), adultMinor + 2]
  const sale = { orderId, wanted: seats(0), expectedMinor: dueMinor, payments: cash(dueMinor, 100_00) }
  await till.selling.sellAtOnce(till.seller, sale)
  const step = { orderId, operationId: newId(), paymentId: `${orderId}.1`, method: 'cash' as const }
  expect((await till.selling.correctPayment(till.seller, step)).payments).toMatchObject([
    { roundingMinor: -2 },
  ])
})
