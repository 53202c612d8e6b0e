import { beforeEach, expect } from 'vitest'
import { newId } from '#shared/base/ids'
import { cancellingStep } from '#shared/cancelling/called-off'
import type { Event } from '#shared/events/event'
import type { Order } from '#shared/orders/order'
import { put } from '../../cluster/etcd/txn'
import { keyspace } from '../../data/keyspace'
import { readEvent } from '../../services/cancelling/parts'
import { readOrder } from '../../services/orders'
import { hallTicket, openHall, type TestHallOptions } from './hall'
import { cash, newSale, type TestTerminal } from './terminal'
import { venueForEachTest } from './venue-for-each-test'

export const [eventId, toEventId] = ['friday', 'saturday']
export const cashier = { username: 'cleo', name: 'Cleo', approvedBy: undefined }
export const on = ({ orderId }: { orderId: string }) => ({ orderId, operationId: newId() })
const { areaId, ticketType, priceMinor } = hallTicket

/** For each test in the calling file, puts a twelve-seat performance on sale and passes its till to `take`. */
export function nightToCallOff(take: (till: TestTerminal) => void) {
  const venue = venueForEachTest()
  let till: TestTerminal

  beforeEach(async () => {
    await openHall(venue.keys, { eventId, rows: 2, blocks: [6] })
    till = await venue.start('T01', { version: '0.11.0' })
    take(till)
  })

  const stored = ({ orderId }: Order) => readOrder(venue.keys, orderId)
  const rows = async () => (await till.cancelling.concerned({ eventId })).parties
  const rowOf = async ({ orderId }: Order) => (await rows()).find(row => row.orderId === orderId)

  async function held(slots: number[], at = eventId) {
    const sale = newSale()
    const wanted = slots.map(slot => ({
      pick: 'slot' as const,
      eventId: at,
      areaId,
      slot,
      ticketType,
      priceType: 'adult',
    }))
    await till.selling.hold(till.seller, { ...sale, wanted })
    return sale
  }

  async function sold(method: 'cash' | 'card' | 'gift', slots: number[], at = eventId) {
    const amountMinor = slots.length * priceMinor
    const payments =
      method === 'cash'
        ? cash(amountMinor)
        : method === 'card'
          ? [{ method, amountMinor, cardLastFour: '4242' }]
          : [{ method, amountMinor, code: 'OWN' }]
    return (await till.selling.commit(till.seller, { ...(await held(slots, at)), payments })).order
  }

  async function reserved(slots: number[], until = new Date(Date.now() + 3_600_000).toISOString()) {
    const who = { customerName: 'Ruth Tansey', customerPhone: '0875550102' }
    return (await till.selling.reserve(till.seller, { ...(await held(slots)), ...who, until })).order
  }

  async function changeEvent(id: string, change: Partial<Event>) {
    const text = keyspace.event.encode({ ...(await readEvent(till, id)), ...change })
    await venue.keys.txn({ compare: [], success: [put(keyspace.event.key(id), text)] })
    await till.caughtUp()
  }

  async function otherDate(plan: Partial<TestHallOptions> = {}, adultMinor = priceMinor) {
    await openHall(venue.keys, { eventId: toEventId, rows: 2, blocks: [6], ...plan })
    await till.events.setPrice(till.seller, {
      eventId: toEventId,
      type: ticketType,
      priceType: 'adult',
      seenMinor: priceMinor,
      priceMinor: adultMinor,
    })
    await till.caughtUp()
  }

  /** @returns a helper that requests another date for an order */
  async function cancelled(at = eventId) {
    const { cancellation = { operationId: '' } } = await till.events.cancel(till.seller, { eventId: at })
    await till.caughtUp()
    await expect.poll(async () => (await readEvent(till, at)).cancellation?.done).toBe(true)
    return ({ orderId }: Order, code = newId()) => ({
      orderId,
      eventId: at,
      toEventId,
      code,
      lostIn: cancellingStep(cancellation, orderId),
    })
  }

  return { venue, stored, rows, rowOf, held, sold, reserved, changeEvent, otherDate, cancelled }
}
