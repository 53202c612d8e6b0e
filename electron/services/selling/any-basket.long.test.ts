import { expect, it } from 'vitest'
import { newId } from '#shared/base/ids'
import { isRefusal } from '#shared/contract/refusals'
import type { Order } from '#shared/orders/order'
import type { PlaceSelection } from '#shared/selling/contract'
import { ClusterFailure, type Connection, type Op } from '../../cluster/etcd/model'
import { put, shapeOf } from '../../cluster/etcd/txn'
import { keyspace } from '../../data/keyspace'
import { hallTicket, openHall } from '../../tools/testing/hall'
import { seeds } from '../../tools/testing/seed'
import { inHundreds, newSale, type TestTerminal } from '../../tools/testing/terminal'
import { openSmallVenue, smallVenue } from '../../tools/testing/venue'
import { venueForEachTest } from '../../tools/testing/venue-for-each-test'
import { seededRandom } from '../demo/venue/random'

/*
 * No transaction must ever exceed etcd's limits, whatever the basket, the payment or the later steps. A seeded random
 * walk exercises all the code that builds transactions, against a real etcd.
 */

const evening = 'evening'
/** This event has so few seats that every till is offered all the remaining ones. */
const matinee = 'matinee'
const fair = 'fair'
/** More ticket types than one step allows. */
const stalls = Array.from({ length: 24 }, (_, n) => `stall-${n + 1}`)
/** In this area, only blocked places are sold. */
const kept = 'kept'
const codes = Array.from({ length: 12 }, (_, n) => `CODE-${n + 1}`)
const priceMinor = 10_00

const venue = venueForEachTest()

/** Sets up 2,000 seats, 2,000 standing places, vouchers, gift cards and a fair with many ticket types. */
async function openEverything() {
  await openSmallVenue(venue.keys, 4_000)
  await openHall(venue.keys, { eventId: evening, rows: 40, blocks: [15, 20, 15] })
  await openHall(venue.keys, { eventId: matinee, rows: 5, blocks: [14] })
  const event = await venue.keys.get(keyspace.event.key(smallVenue.eventId))
  if (!event) throw new Error('the small house has no event')
  const success: Op[] = [
    put(keyspace.event.key(fair), keyspace.event.encode({ ...keyspace.event.read(event), eventId: fair })),
  ]
  for (const areaId of [...stalls, kept])
    success.push(
      put(
        keyspace.area.key(fair, areaId),
        keyspace.area.encode({
          kind: 'general-admission',
          eventId: fair,
          areaId,
          name: areaId,
          capacity: 2_000,
        }),
      ),
      put(
        keyspace.ticketType.key(fair, areaId),
        keyspace.ticketType.encode({
          eventId: fair,
          type: areaId,
          name: areaId,
          rank: 1,
          sells: { by: 'area', areaId },
          limits: {},
          state: 'on-sale',
          prices: [{ priceType: 'adult', name: 'Adult', priceMinor }],
        }),
      ),
    )
  await venue.keys.txn({ compare: [], success })
  const gift = { balanceMinor: 100_000_00, issuedMinor: 100_000_00, currency: 'EUR' }
  const voucher = { name: 'Off', discount: { kind: 'amount' as const, amountMinor: 1 }, uses: 0 }
  await venue.keys.txn({
    compare: [],
    success: codes.flatMap(code => [
      put(keyspace.gift.key(code), keyspace.gift.encode(gift)),
      put(keyspace.voucher.key(code), keyspace.voucher.encode(voucher)),
    ]),
  })
}

/** Starts a terminal and collects the shape of each transaction that etcd rejects as malformed. */
async function startJudged(): Promise<{ till: TestTerminal; malformed: string[] }> {
  const malformed: string[] = []
  const judged = (): Connection => {
    const real = venue.cluster.connection(venue.namespace, { seed: 'T01' })
    return {
      ...real,
      async txn(txn, options) {
        try {
          return await real.txn(txn, options)
        } catch (error) {
          if (error instanceof ClusterFailure && error.reason === 'malformed') malformed.push(shapeOf(txn))
          throw error
        }
      },
    }
  }
  return { till: await venue.start('T01', { connection: judged }), malformed }
}

/** The actions that a cashier can take, in sizes ranging from one to the maximum allowed. */
function walkerOf(till: TestTerminal, random: () => number) {
  const { selling, seller } = till
  const upTo = (most: number) => 1 + Math.floor(random() * most)
  /** Pick the maximum often, because that is where a transaction would be too large. */
  const sizeUpTo = (most: number) => (random() < 0.3 ? most : upTo(most))
  const oneOf = <T>(all: readonly T[]) => all[Math.floor(random() * all.length)] as T
  const sold: Order[] = []

  const best = (count: number, eventId = evening): PlaceSelection => ({
    pick: 'best',
    eventId,
    count,
    ticketType: hallTicket.ticketType,
    priceType: 'adult',
  })
  /** Places of many ticket types, adding up to the maximum for one step. */
  const many = (kinds: number): PlaceSelection[] => {
    const each = Math.max(1, Math.floor(100 / kinds))
    const isFull = random() < 0.6
    return stalls.slice(0, kinds).map(ticketType => ({
      pick: 'any',
      eventId: fair,
      count: isFull ? each : upTo(each),
      ticketType,
      priceType: 'adult',
    }))
  }

  const held = async () => {
    const sale = newSale()
    const kind = random()
    if (kind < 0.12) {
      for (const wanted of inHundreds(sizeUpTo(2_000))) await selling.hold(seller, { ...sale, wanted })
    } else if (kind < 0.4) await selling.hold(seller, { ...sale, wanted: many(sizeUpTo(24)) })
    else {
      // Add one seat at a time, as a cashier does by pressing the key. The group moves each time.
      let { stored } = await selling.hold(seller, { ...sale, wanted: [best(sizeUpTo(100))] })
      for (let keys = upTo(4); keys > 0 && stored.lines.length < 100; keys--) {
        const count = Math.min(100, stored.lines.length + upTo(6))
        const basket = await selling.hold(seller, { ...sale, wanted: [best(count)], instead: stored.lines })
        stored = basket.stored
      }
    }
    return sale
  }

  /** Splits the payment into up to ten parts: gift cards first, then cash for the rest. */
  const paid = (totalMinor: number) => {
    const gifts = codes.slice(0, Math.min(9, totalMinor, upTo(12) - 1))
    const rest = totalMinor - gifts.length
    return [
      ...gifts.map(code => ({ method: 'gift' as const, amountMinor: 1, code })),
      { method: 'cash' as const, amountMinor: rest, tenderedMinor: rest },
    ]
  }

  const steps = {
    async sell() {
      const sale = await held()
      const vouchers = codes.slice(0, upTo(6) - 1)
      const { totalMinor } = await selling.quote({ basketId: sale.basketId, vouchers })
      const { order } = await selling.commit(seller, { ...sale, vouchers, payments: paid(totalMinor) })
      sold.push(order)
    },
    async sellAtOnce() {
      const wanted = many(sizeUpTo(20))
      const count = wanted.reduce((sum, want) => sum + (want.pick === 'slot' ? 1 : want.count), 0)
      const expectedMinor = count * priceMinor
      const payments = paid(expectedMinor)
      const { orderId } = newSale()
      const { order } = await selling.sellAtOnce(seller, { orderId, wanted, expectedMinor, payments })
      sold.push(order)
    },
    async sellBestAtOnce() {
      const count = sizeUpTo(100)
      const expectedMinor = count * hallTicket.priceMinor
      const { orderId } = newSale()
      const sale = { orderId, wanted: [best(count)], expectedMinor, payments: paid(expectedMinor) }
      sold.push((await selling.sellAtOnce(seller, sale)).order)
    },
    async reserve() {
      const sale = await held()
      const until = new Date(Date.now() + 3_600_000).toISOString()
      const { order } = await selling.reserve(seller, { ...sale, until })
      const step = { orderId: order.orderId, operationId: newId() }
      if (random() < 0.5) await selling.releaseReservation(seller, { ...step, why: 'let-go' })
      else sold.push(await selling.collect(seller, { ...step, payments: paid(order.totalMinor) }))
    },
    /** Add one adult at a time. The first choice needs a single new seat, and the alternatives need a whole new set. */
    async grow() {
      const sale = newSale()
      let { stored } = await selling.hold(seller, { ...sale, wanted: [best(upTo(3), matinee)] })
      for (let keys = upTo(12); keys > 0; keys--) {
        const wanted = [best(stored.lines.length + 1, matinee)]
        stored = (await selling.hold(seller, { ...sale, wanted, instead: stored.lines })).stored
      }
      await selling.release(sale.basketId)
    },
    async putAside() {
      const { basketId } = await held()
      const aside = newId()
      await selling.baskets.putAside(seller, { basketId, newBasketId: aside, customerName: 'Oona' })
      await till.caughtUp()
      const again = newSale()
      const recalled = { terminalId: till.id, basketId: aside, newBasketId: again.basketId }
      await selling.baskets.recall(seller, { ...recalled, orderId: again.orderId })
      await selling.release(again.basketId)
    },
    async letGo() {
      const { basketId } = await held()
      await selling.release(basketId)
    },
    async refund() {
      const order = sold.pop()
      if (!order) return
      const step = { orderId: order.orderId, operationId: newId() }
      const amountMinor = order.payments.reduce((sum, payment) => sum + payment.amountMinor, 0)
      const to =
        random() < 0.5 ? { method: 'cash' as const } : { method: 'gift' as const, code: oneOf(codes) }
      if (random() < 0.4) await selling.void(seller, step)
      else await selling.refund(seller, { ...step, places: order.lines, amountMinor, to })
    },
    async exchange() {
      const order = sold.pop()
      if (!order) return
      const { basketId } = await held()
      const { totalMinor } = await selling.quote({ basketId, vouchers: [] })
      // Voucher discounts still apply.
      const offMinor = order.discounts.reduce((sum, { amountMinor }) => sum + amountMinor, 0)
      const moreMinor = totalMinor - offMinor - order.totalMinor
      const payments = moreMinor > 0 ? paid(moreMinor) : []
      const step = { orderId: order.orderId, operationId: newId(), basketId, payments }
      const to = { method: 'cash' as const }
      sold.push(await selling.exchange(seller, { ...step, from: order.lines, to }))
    },
    async reprint() {
      const order = oneOf(sold)
      if (!order) return
      const { orderId, lines: places } = order
      await selling.reissue(seller, { orderId, operationId: newId(), places })
    },
    async block() {
      const count = sizeUpTo(2_000)
      const ranges = [{ areaId: kept, first: 0, last: count - 1 }]
      const step = () => ({ operationId: newId(), eventId: fair, ranges })
      await selling.blocks.block(seller, { ...step(), kind: 'press', reason: 'Critics' })
      await selling.blocks.change(seller, { ...step(), reason: 'Friends' })
      await selling.blocks.unblock(seller, step())
    },
    async blockForOne() {
      const slots = Array.from({ length: sizeUpTo(100) }, (_, slot) => slot)
      const ranges = [{ areaId: kept, first: 0, last: slots.length - 1 }]
      const step = { operationId: newId(), eventId: fair, ranges }
      await selling.blocks.block(seller, { ...step, kind: 'house', reason: '' })
      const ticket = { eventId: fair, areaId: kept, ticketType: kept, priceType: 'adult' }
      const wanted = slots.map(slot => ({ ...ticket, slot }))
      const sale = newSale()
      await selling.blocks.unblockIntoBasket(seller, { ...sale, operationId: newId(), wanted })
      await selling.release(sale.basketId)
      await till.caughtUp()
      await selling.blocks.unblock(seller, { ...step, operationId: newId() })
      await till.caughtUp()
    },
  }
  return {
    names: Object.keys(steps) as (keyof typeof steps)[],
    take: (name: keyof typeof steps) => steps[name](),
    draw: () => oneOf(Object.keys(steps) as (keyof typeof steps)[]),
  }
}

it.each(seeds(10))(
  'never exceeds etcd’s transaction limits (seed %i)',
  async seed => {
    await openEverything()
    const { till, malformed } = await startJudged()
    await till.caughtUp()
    const walker = walkerOf(till, seededRandom('walk', seed).next)
    const faults: string[] = []
    let done = 0
    const steps = [...walker.names, ...Array.from({ length: 40 }, walker.draw)]
    for (const name of steps) {
      try {
        await walker.take(name)
        done++
      } catch (error) {
        // A refusal, such as sold out or too many places, is a valid answer.
        if (!isRefusal(error)) faults.push(`${name}: ${String(error)}`)
      }
    }
    await till.events.cancel(till.seller, { eventId: evening })
    await till.events.cancel(till.seller, { eventId: fair })
    await expect
      .poll(() => till.events.cancellations.look().then(() => isCancelled(till)), { timeout: 60_000 })
      .toBe(true)
    expect({ malformed, faults }).toEqual({ malformed: [], faults: [] })
    expect(done).toBeGreaterThan(steps.length / 2)
  },
  180_000,
)

/** Whether all the orders for both events have been refunded. */
const isCancelled = ({ replica }: TestTerminal) =>
  [evening, fair].every(id => replica.state.inventories.get(id)?.event?.value.cancellation?.done)
