import { appendFile } from 'node:fs/promises'
import { describe, expect, it } from 'vitest'
import { newId } from '#shared/base/ids'
import { keyspace, type StoredOrder } from '../../data/keyspace'
import { refusedWith } from '../../tools/testing/refused'
import { cash, newSale, seats, standing, type TestTerminal } from '../../tools/testing/terminal'
import { changeTicketType, openSmallVenue, smallVenue } from '../../tools/testing/venue'
import { venueForEachTest } from '../../tools/testing/venue-for-each-test'

const { eventId, hall, floor } = smallVenue

const venue = venueForEachTest()

const { start } = venue

const { claimOf } = venue

const all = async (prefix: string) => await venue.all(prefix)

const orders = async (): Promise<StoredOrder[]> => (await all('order:')).map(kv => keyspace.order.read(kv))
const soldOrders = async () => (await orders()).flatMap(order => (order.status === 'sold' ? [order] : []))

const sellSeats = async (till: TestTerminal, ...slots: number[]) => {
  const sale = newSale()
  await till.selling.hold(till.seller, { ...sale, wanted: seats(...slots) })
  return till.selling.commit(till.seller, { ...sale, payments: cash(slots.length * hall.adultMinor) })
}

describe('a hold', () => {
  it('row 38: a hold is one basket with its claims on one lease, and the next till’s refusal names the holder', async () => {
    await using north = await start('T01')
    await using south = await start('T02')
    const basket = await north.selling.hold(north.seller, { ...newSale(), wanted: seats(3, 4) })
    expect(basket.stored.lines.map(line => line.placeLabel)).toEqual(['Row A, seat 4', 'Row A, seat 5'])
    const claim = await claimOf(3)
    expect(claim).toMatchObject({ state: 'hold', terminalId: 'T01', leaseId: basket.leaseId })
    expect((await venue.keys.get(basket.key))?.leaseId).toBe(basket.leaseId)

    const data = await refusedWith(
      'SEAT_TAKEN',
      south.selling.hold(south.seller, { ...newSale(), wanted: seats(4, 5) }),
    )
    expect(data).toMatchObject({
      taken: [{ slot: 4, placeLabel: 'Row A, seat 5', terminalId: 'T01', sellerName: 'Seller T01' }],
    })
    expect(await claimOf(5)).toBeUndefined()
  })

  it('gives a contested seat to exactly one of two terminals, every time', async () => {
    await using north = await start('T01')
    await using south = await start('T02')
    for (let slot = 0; slot < 20; slot++) {
      const tries = await Promise.allSettled(
        [north, south].map(till => till.selling.hold(till.seller, { ...newSale(), wanted: seats(slot) })),
      )
      expect(tries.filter(outcome => outcome.status === 'fulfilled')).toHaveLength(1)
    }
  })

  it('grows and shrinks as one basket, which is deleted with its last place', async () => {
    await using north = await start()
    const sale = newSale()
    await north.selling.hold(north.seller, { ...sale, wanted: seats(1) })
    await north.selling.hold(north.seller, { ...sale, wanted: seats(2) })
    const place = { eventId, areaId: hall.areaId }
    const left = await north.selling.drop(sale.basketId, [{ ...place, slot: 1 }])
    expect(left?.stored.lines.map(line => line.slot)).toEqual([2])
    expect(await claimOf(1)).toBeUndefined()
    expect(await north.selling.drop(sale.basketId, [{ ...place, slot: 2 }])).toBeUndefined()
    expect(await all('basket:')).toEqual([])
    expect(await all('claim:')).toEqual([])
  })

  it('reuses one lease for successive baskets', async () => {
    await using north = await start()
    const first = await north.selling.hold(north.seller, { ...newSale(), wanted: seats(1) })
    const second = await north.selling.hold(north.seller, { ...newSale(), wanted: seats(2) })
    expect(second.leaseId).toBe(first.leaseId)
  })

  it('that expires frees its seats, and Pay reports which can be held again', async () => {
    await using north = await start('T01', { holdTtlMs: 300 })
    await using south = await start('T02')
    const sale = newSale()
    await north.selling.hold(north.seller, { ...sale, wanted: seats(6, 7) })
    await expect.poll(() => claimOf(6)).toBeUndefined()
    await south.selling.hold(south.seller, { ...newSale(), wanted: seats(7) })
    await north.caughtUp()
    const data = await refusedWith(
      'HOLD_EXPIRED',
      north.selling.commit(north.seller, { ...sale, payments: cash(80_00) }),
    )
    expect(data).toMatchObject({ stillFree: [{ slot: 6 }], gone: [{ slot: 7, terminalId: 'T02' }] })
    expect(await orders()).toEqual([])
  })
})

describe('a sale', () => {
  it('row 25: a basket becomes an order with its number, receipt, sequences and audit record, in one revision', async () => {
    await using north = await start()
    const receipt = await sellSeats(north, 0, 1)
    expect(receipt).toMatchObject({
      changeMinor: 0,
      order: { number: 'T01-000001', status: 'sold', totalMinor: 80_00 },
    })
    const claim = await claimOf(0)
    expect(claim).toMatchObject({ state: 'sale', orderId: receipt.order.orderId, leaseId: undefined })
    const written = await all('')
    const revision = written.find(kv => kv.key.startsWith('order:'))?.modRevision
    const revisionsOf = (prefix: string) =>
      written.filter(({ key }) => key.startsWith(prefix)).map(kv => kv.modRevision)
    expect(['claim:', 'ledger:', 'audit:'].map(revisionsOf)).toEqual([
      [revision, revision],
      [revision],
      [revision],
    ])
    expect(written.some(kv => kv.key.startsWith('basket:'))).toBe(false)
  })

  it('reports how many of the last places are in other tills’ baskets', async () => {
    await openSmallVenue(venue.keys, 5)
    await using north = await start('T01')
    await using south = await start('T02')
    const hold = (till: TestTerminal, count: number) =>
      till.selling.hold(till.seller, { ...newSale(), wanted: standing(count) })
    await hold(north, 2)
    await hold(south, 3)
    await south.caughtUp()
    expect(await refusedWith('SOLD_OUT', hold(south, 1))).toMatchObject({ left: 0, inBaskets: 2 })
  })

  it('without a basket takes available numbers at random, down to the last, and reports how many remain if too few do', async () => {
    await openSmallVenue(venue.keys, 30)
    await using north = await start('T01')
    await using south = await start('T02')
    const sell = (till: TestTerminal) =>
      till.selling.sellAtOnce(till.seller, {
        orderId: newId(),
        wanted: standing(3),
        expectedMinor: 3 * floor.adultMinor,
        payments: cash(45_00, 50_00),
      })
    const sold = await Promise.all(
      [north, south].flatMap(till => Array.from({ length: 5 }, () => sell(till))),
    )
    expect(sold.every(receipt => receipt.changeMinor === 5_00)).toBe(true)
    const slots = (await soldOrders()).flatMap(order =>
      'lines' in order ? order.lines.map(line => line.slot) : [],
    )
    expect(slots.sort((a, b) => a - b)).toEqual(Array.from({ length: 30 }, (_, n) => n))
    await north.caughtUp()
    expect(await refusedWith('SOLD_OUT', sell(north))).toMatchObject({ left: 0 })
  })

  it('requested five times concurrently is one sale', async () => {
    await using north = await start()
    const sale = newSale()
    await north.selling.hold(north.seller, { ...sale, wanted: seats(9) })
    const clicks = Array.from({ length: 5 }, () =>
      north.selling.commit(north.seller, { ...sale, payments: cash(40_00) }),
    )
    const numbers = (await Promise.all(clicks)).map(({ order }) => order.number)
    expect(new Set(numbers)).toEqual(new Set(['T01-000001']))
    const again = await north.selling.commit(north.seller, { ...sale, payments: cash(40_00) })
    expect(again.order.number).toBe('T01-000001')
    expect(await soldOrders()).toHaveLength(1)
  })

  it.each([
    ['too little', cash(39_99)],
    ['too much', cash(40_01)],
    ['less in the hand than on the line', cash(40_00, 30_00)],
  ])('with %s is refused, and the basket is kept', async (_, payments) => {
    await using north = await start()
    const sale = newSale()
    await north.selling.hold(north.seller, { ...sale, wanted: seats(9) })
    await refusedWith('PAYMENT_WRONG', north.selling.commit(north.seller, { ...sale, payments }))
    expect((await north.selling.commit(north.seller, { ...sale, payments: cash(40_00) })).order.status).toBe(
      'sold',
    )
  })

  it('numbers its terminal’s orders without gaps, whatever is refused in between', async () => {
    await using north = await start('T01')
    await using south = await start('T02')
    await sellSeats(north, 0)
    await refusedWith('SEAT_TAKEN', sellSeats(north, 0))
    await sellSeats(south, 1)
    await sellSeats(north, 2)
    const numbers = (await soldOrders()).map(order => order.number)
    expect(numbers.sort()).toEqual(['T01-000001', 'T01-000002', 'T02-000001'])
  })
})

describe('an invalid request', () => {
  it('names the seat that it lists twice', async () => {
    await using north = await start()
    const wanted = seats(3, 3)
    const payments = cash(80_00)
    const data = await refusedWith(
      'SEAT_TAKEN',
      north.selling.sellAtOnce(north.seller, { orderId: newId(), wanted, expectedMinor: 80_00, payments }),
    )
    expect(data).toMatchObject({ taken: [{ slot: 3 }] })
  })
})

describe('edits between hold and Pay', () => {
  const by = { username: 'ines', name: 'Ines', role: 'manager' as const }

  it('to the price or sale state keep the hold’s price, and stop the next hold', async () => {
    await using north = await start()
    const sale = newSale()
    await north.selling.hold(north.seller, { ...sale, wanted: seats(0) })
    await north.events.setPrice(by, {
      eventId,
      type: hall.ticketType,
      priceType: 'adult',
      seenMinor: 40_00,
      priceMinor: 99_00,
    })
    await changeTicketType(venue.keys, hall.ticketType, { state: 'closed' })
    const { order } = await north.selling.commit(north.seller, { ...sale, payments: cash(40_00) })
    expect(order.totalMinor).toBe(40_00)
    await north.caughtUp()
    await refusedWith('NOT_ON_SALE', north.selling.hold(north.seller, { ...newSale(), wanted: seats(1) }))
  })

  it('are detected by a till with a stale replica, which never holds on outdated terms', async () => {
    await using north = await start('T01')
    await using south = await start('T02')
    await south.events.setPrice(by, {
      eventId,
      type: hall.ticketType,
      priceType: 'adult',
      seenMinor: 40_00,
      priceMinor: 50_00,
    })
    const basket = await north.selling.hold(north.seller, { ...newSale(), wanted: seats(0) })
    expect(basket.stored.lines[0]?.priceMinor).toBe(50_00)
  })

  it('cause a direct sale to be refused if its price differs from the one on screen', async () => {
    await using north = await start()
    await north.events.setPrice(by, {
      eventId,
      type: floor.ticketType,
      priceType: 'adult',
      seenMinor: 15_00,
      priceMinor: 18_00,
    })
    await north.caughtUp()
    const input = { orderId: newId(), wanted: standing(1), expectedMinor: 15_00, payments: cash(15_00) }
    const data = await refusedWith('PRICE_CHANGED', north.selling.sellAtOnce(north.seller, input))
    expect(data).toMatchObject({ expectedMinor: 15_00, actualMinor: 18_00 })
  })

  it('that cancel the event free every basket with its tickets and refuse its Pay', async () => {
    await using north = await start('T01')
    await using south = await start('T02')
    const sale = newSale()
    await north.selling.hold(north.seller, { ...sale, wanted: seats(0, 1) })
    await south.events.cancel(by, { eventId })
    expect(await all('claim:')).toEqual([])
    await north.caughtUp()
    const data = await refusedWith(
      'NOT_ON_SALE',
      north.selling.commit(north.seller, { ...sale, payments: cash(80_00) }),
    )
    expect(data).toMatchObject({ reason: 'cancelled' })
    expect(await orders()).toEqual([])
  })
})

describe('the journal', () => {
  it('is written first: a till that cannot write it sells nothing, and reports why', async () => {
    const north = await start()
    // Closing the journal's file makes every write fail, as on a broken disk.
    await north.selling.close()
    const sale = { orderId: newId(), wanted: standing(1), expectedMinor: 15_00, payments: cash(15_00) }
    await refusedWith('DISK_FAILED', north.selling.sellAtOnce(north.seller, sale))
    expect(await orders()).toEqual([])
    expect(await all('claim:')).toEqual([])
    north.crash()
  })

  it('is settled at the next start: a completed sale is found, not repeated', async () => {
    const sale = newSale()
    const first = await start()
    await first.selling.hold(first.seller, { ...sale, wanted: seats(0) })
    // The commit is sent, and the machine crashes before the response is recorded.
    await first.selling.commit(first.seller, { ...sale, payments: cash(40_00) })
    await appendFile(
      `${first.dataDir}/journal.ndjson`,
      `${JSON.stringify({ t: 'begin', orderId: sale.orderId, at: '' })}\n{"t":"so`,
    )
    first.crash()

    await using second = await start('T01', { dataDir: first.dataDir })
    const till = second.selling.till.follow(undefined, undefined)
    const { value: item } = await till.next()
    expect(item).toMatchObject({ value: { recovered: [{ order: { number: 'T01-000001' } }] } })
    const again = await second.selling.commit(second.seller, { ...sale, payments: cash(40_00) })
    expect(again.order.number).toBe('T01-000001')
    expect(await soldOrders()).toHaveLength(1)

    await sellSeats(second, 5)
    const { value: later } = await second.selling.till.follow(undefined, undefined).next()
    expect(later).toMatchObject({ value: { recovered: [] } })
  })

  it('is settled at the next start: an incomplete sale can never complete, and its seats are released', async () => {
    const sale = newSale()
    const first = await start()
    await first.selling.hold(first.seller, { ...sale, wanted: seats(0) })
    await appendFile(
      `${first.dataDir}/journal.ndjson`,
      `${JSON.stringify({ t: 'begin', orderId: sale.orderId, at: '' })}\n`,
    )
    first.crash()

    await using second = await start('T01', { dataDir: first.dataDir })
    expect(await claimOf(0)).toBeUndefined()
    const late = { orderId: sale.orderId, wanted: standing(1), expectedMinor: 15_00, payments: cash(15_00) }
    await refusedWith('ORDER_ABANDONED', second.selling.sellAtOnce(second.seller, late))
    expect((await orders()).map(order => order.status)).toEqual(['abandoned'])
  })
})

describe('a page that queries the outcome of a sale', () => {
  it('gets “not sold” only after a tombstone is written, which then blocks the late sale', async () => {
    await using north = await start()
    const sale = newSale()
    await north.selling.hold(north.seller, { ...sale, wanted: seats(0) })
    expect(await north.selling.settle(sale.orderId)).toBeUndefined()
    await refusedWith(
      'ORDER_ABANDONED',
      north.selling.commit(north.seller, { ...sale, payments: cash(40_00) }),
    )
    const other = await north.selling.commit(north.seller, {
      ...sale,
      orderId: newId(),
      payments: cash(40_00),
    })
    expect(other.order.number).toBe('T01-000001')
  })

  it('gets the completed sale', async () => {
    await using north = await start()
    const { order } = await sellSeats(north, 0)
    expect((await north.selling.settle(order.orderId))?.order.number).toBe(order.number)
  })
})
