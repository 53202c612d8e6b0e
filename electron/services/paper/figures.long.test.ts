import { describe, expect, it } from 'vitest'
import { newId } from '#shared/base/ids'
import type { VoucherSettings } from '#shared/codes/contract'
import type { Event } from '#shared/events/event'
import { refundableMinor } from '#shared/orders/order-rules'
import { taxesIn } from '#shared/orders/taxes'
import type { Charges } from '#shared/selling/charges'
import { put } from '../../cluster/etcd/txn'
import { keyspace } from '../../data/keyspace'
import { type PrintingTill, seatMinor, sellSeats, startPrintingTill } from '../../tools/testing/printing-till'
import { cash, newSale, seats, standing } from '../../tools/testing/terminal'
import { smallVenue } from '../../tools/testing/venue'
import { workerCluster } from '../../tools/testing/worker-cluster'
import { placeOf } from '../selling/changes/refunds'

/** Writes a key as another till would, and waits until this one has seen it. */
async function write(till: PrintingTill, key: string, text: string) {
  const keys = (await workerCluster()).connection(till.namespace)
  const { revision } = await keys.txn({ compare: [], success: [put(key, text)] })
  for await (const seen of await till.page.events.feed({})) if (seen.revision >= revision) return
}

async function editEvent(till: PrintingTill, change: Partial<Event>) {
  const key = keyspace.event.key(smallVenue.eventId)
  const kv = await (await workerCluster()).connection(till.namespace).get(key)
  if (kv) await write(till, key, keyspace.event.encode({ ...keyspace.event.read(kv), ...change }))
}

async function charge(till: PrintingTill, charges: Charges) {
  const { selling } = keyspace.config
  const keys = (await workerCluster()).connection(till.namespace)
  await keys.txn({
    compare: [],
    success: [put(selling.key(), selling.encode({ holdTtlMs: 60_000, ...charges }))],
  })
  // Settings do not appear in the list of events, so edit an event too. Once the till has seen that edit, it has also
  // seen the settings.
  await editEvent(till, { name: newId() })
}

/** Sells a seat at 40 and a standing place at 15 with a voucher, whose code is typed in lower case. */
async function sellWith({ page }: PrintingTill, discount: VoucherSettings['discount']) {
  await page.codes.setVoucher({ operationId: newId(), code: 'PRESS10', wanted: { name: 'Press', discount } })
  const ids = newSale()
  await page.selling.hold({ ...ids, wanted: [...seats(0), ...standing(1)] })
  const vouchers = ['press10']
  const { totalMinor } = await page.selling.quote({ basketId: ids.basketId, vouchers })
  return (await page.selling.commit({ ...ids, vouchers, payments: cash(totalMinor, 100_00) })).order
}

async function printed({ printer }: PrintingTill, count: number) {
  await printer.printed(count)
  return printer.sheets.map(({ lines }) => lines.join('\n'))
}

it('prints the new date and name of an event that was moved after a reservation, or during a payment', async () => {
  await using till = await startPrintingTill()
  const { page } = till
  const [reserved, paying] = [newSale(), newSale()]
  await page.selling.hold({ ...reserved, wanted: seats(1) })
  await page.selling.reserve({ ...reserved, until: new Date(Date.now() + 3_600_000).toISOString() })
  await page.selling.hold({ ...paying, wanted: seats(2) })
  await page.selling.beginPayment({ ...paying, payments: [{ method: 'card', amountMinor: seatMinor }] })
  await editEvent(till, { name: 'Winterreise', start: '2099-01-04T21:00:00Z' })
  const { orderId } = paying
  await page.orders.settlePayment({
    orderId,
    operationId: newId(),
    paymentId: `${orderId}.1`,
    outcome: 'charged',
    by: 'device',
  })
  await page.orders.collect({ orderId: reserved.orderId, operationId: newId(), payments: cash(seatMinor) })
  for (const ticket of await printed(till, 2)) expect(ticket).toMatch(/Winterreise.*4 January 2099.*21:00/s)
  const { rows } = await page.orders.find({ of: { by: 'event', eventId: smallVenue.eventId } })
  expect(JSON.stringify(rows).match(/Winterreise|Recital/g)).toEqual(['Winterreise', 'Winterreise'])
})

describe('a voucher', () => {
  it('with a fixed price puts that price on each ticket, and refunds that price', async () => {
    await using till = await startPrintingTill()
    const order = await sellWith(till, { kind: 'set-price', priceMinor: 10_00 })
    for (const ticket of await printed(till, 2)) expect(ticket).toContain('€10.00')
    expect(order.lines.map(line => refundableMinor(order, [line]))).toEqual([10_00, 10_00])
  })

  it('that is worth more than its tickets makes them free, and refunds nothing', async () => {
    await using till = await startPrintingTill()
    const order = await sellWith(till, { kind: 'amount', amountMinor: 80_00 })
    expect([order.totalMinor, order.discounts[0]?.amountMinor, refundableMinor(order, order.lines)]).toEqual([
      0, 55_00, 0,
    ])
  })
})

it('rounds tax once on the total, and uses the sale’s rate for a refund', async () => {
  await using till = await startPrintingTill({ printsTickets: false, printsReceipt: true })
  await charge(till, { tax: { name: 'VAT', basisPoints: 700 } })
  const { order } = await sellSeats(till.page, 0, 1, 2, 3, 4, 5, 6, 7, 8, 9)
  // Ten times 2.62 would be 26.20.
  expect((await printed(till, 1))[0]).toMatch(/€26\.17\nNet +€373\.83/)
  await charge(till, { tax: { name: 'VAT', basisPoints: 1_900 } })
  const places = order.lines.slice(0, 1).map(placeOf)
  const after = await till.page.orders.refund({
    orderId: order.orderId,
    operationId: newId(),
    places,
    amountMinor: refundableMinor(order, order.lines.slice(0, 1)),
    to: { method: 'cash' },
  })
  expect(after.refunds).toMatchObject([{ amountMinor: 40_00 }])
  expect(taxesIn(after)).toMatchObject([{ basisPoints: 700, amountMinor: 26_17 }])
})

it('rounds francs to coins that exist, and prints the rounding as a line', async () => {
  await using till = await startPrintingTill({ printsTickets: false, printsReceipt: true })
  await editEvent(till, { currency: 'CHF' })
  const order = await sellWith(till, { kind: 'amount', amountMinor: 46_09 })
  expect(order.payments).toMatchObject([{ amountMinor: 8_91, roundingMinor: -1 }])
  expect((await printed(till, 1))[0]).toMatch(
    /Cash rounding +.CHF\s0\.01\nCash +CHF\s100\.00\nChange +CHF\s91\.10/,
  )
})
