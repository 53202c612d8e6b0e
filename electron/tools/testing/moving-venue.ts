import { newId } from '#shared/base/ids'
import type { PlanVersionId } from '#shared/events/event'
import type { HallPlan, PlanSeat } from '#shared/halls/plan'
import { keptLines } from '#shared/orders/order-rules'
import { gridPlan } from '#shared/testing/grid-plan'
import type { Txn, TxnResult } from '../../cluster/etcd/model'
import { keyspace } from '../../data/keyspace'
import { readOrder } from '../../services/orders/read'
import { publishPlan } from './halls'
import { asProposed, putOnSale, saleOf } from './moving'
import { adultPrice } from './performances'
import { newSale, type TestTerminal } from './terminal'
import { type VenueOfTest, venueForEachTest } from './venue-for-each-test'

export const eventId = 'hamlet'
export const ticketMinor = adultPrice.priceMinor

type SeatTransform = (seat: PlanSeat) => Partial<PlanSeat> | null | undefined
/** Ten seats per row, so row 1 has slots 0 to 9. */
export const grid = (change?: SeatTransform, rows = 4) =>
  gridPlan({ rows, seats: 10, ...(change && { change }) })
export const rowOf = ({ seatId }: PlanSeat) => Number(seatId.split('-')[1])
export const withoutRows =
  (last: number): SeatTransform =>
  seat =>
    rowOf(seat) <= last ? null : undefined
export const only =
  (changes: Record<string, Partial<PlanSeat> | null>): SeatTransform =>
  seat =>
    changes[seat.seatId]
export const at = (slot: number) => ({ eventId, areaId: 's1', slot })

/** Intercepts each transaction of a move, and decides whether to send it. */
export type Meddle = (send: () => Promise<TxnResult>, txn: Txn) => Promise<TxnResult>

/** Sets up a performance on the layout `before`, a second layout `after`, and tills for a manager and a cashier. */
async function open(
  venue: VenueOfTest,
  after: HallPlan,
  before = grid(),
  limits: { ordersAtOnce?: number } = {},
) {
  const meddling: Meddle[] = []
  const till = await venue.start('T01', {
    ...limits,
    connection(...wanted) {
      const connection = venue.cluster.connection(...wanted)
      const txn = (sent: Txn) => {
        const meddle = /-moved/.test(JSON.stringify(sent)) ? meddling.shift() : undefined
        return meddle ? meddle(() => connection.txn(sent), sent) : connection.txn(sent)
      }
      return { ...connection, txn }
    },
  })
  const usual = await publishPlan(till.halls, before)
  const plan = await publishPlan(till.halls, after, { layoutId: 'pit' })
  await putOnSale(till, eventId, usual, before.standing)
  const cashier = await venue.start('T02')
  await till.caughtUp()
  const preview = (to = plan) => till.moves.preview({ eventId, plan: to, choices: [] })
  const proposed = async (to = plan) => ({
    operationId: newId(),
    eventId,
    plan: to,
    choices: asProposed(await preview(to)),
  })
  const move = async (to: PlanVersionId = plan) => {
    await till.moves.move(till.seller, await proposed(to))
    await cashier.caughtUp()
  }
  return { till, cashier, usual, plan, meddling, preview, proposed, move }
}

export async function sell({ selling, seller }: TestTerminal, ...slots: number[]) {
  return (await selling.sellAtOnce(seller, saleOf(eventId, slots))).order.orderId
}

export async function hold({ selling, seller }: TestTerminal, ...slots: number[]) {
  const sale = newSale()
  await selling.hold(seller, { ...sale, wanted: saleOf(eventId, slots).wanted })
  return sale
}

export const refund = ({ selling, seller }: TestTerminal, orderId: string, slot: number) =>
  selling.refund(seller, {
    orderId,
    operationId: newId(),
    places: [at(slot)],
    amountMinor: ticketMinor,
    to: { method: 'cash' },
  })

/** Extends `venueForEachTest` with a performance to move, and helpers that read its orders and claims. */
export function movingVenue() {
  const venue = venueForEachTest()
  const orderOf = (orderId: string) => readOrder(venue.keys, orderId)
  const slotsOf = async (orderId: string) => keptLines(await orderOf(orderId)).map(({ slot }) => slot)
  const claims = async () =>
    Object.fromEntries(
      (await venue.all(keyspace.claim.prefix(eventId))).map(kv => {
        const claim = keyspace.claim.read(kv)
        return [Number(kv.key.slice(-6)), claim.state === 'block' ? claim.kind : claim.state]
      }),
    )
  return { venue, open: open.bind(undefined, venue), orderOf, slotsOf, claims }
}
