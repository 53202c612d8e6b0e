import { newId } from '#shared/base/ids'
import { Refusal } from '#shared/contract/refusals'
import { withTicketIds } from '#shared/orders/entries/index'
import type { Order, StepId, TicketLine } from '#shared/orders/order'
import { isSamePlace, keptLines } from '#shared/orders/order-rules'
import { ticketIdOf } from '#shared/orders/ticket-id'
import type { KeyValue } from '../../../../cluster/etcd/model'
import { keyspace } from '../../../../data/keyspace'
import { seededRandom } from '../../../../services/demo/venue/random'
import { unknownAfter } from '../../../../terminal/refusing'
import { type ChaosSale, type ChaosWindow, remember } from '../window'

export const hasSold = ({ sold }: ChaosWindow) => sold.some(({ lines }) => lines.length > 0)
export const aSale = ({ sold, random }: ChaosWindow): ChaosSale =>
  random.pick(sold.filter(({ lines }) => lines.length > 0))

/** Picks up to `most` of an order's tickets. The choice does not depend on their order, which an exchange changes. */
export function someTickets({ random }: ChaosWindow, order: Order, most = 3): TicketLine[] {
  const kept = keptLines(withTicketIds(order)).sort((a, b) => (ticketIdOf(a) < ticketIdOf(b) ? -1 : 1))
  const some = random.shuffled(kept).slice(0, 1 + random.below(most))
  return some.flatMap(place => keptLines(order).find(line => isSamePlace(line, place)) ?? [])
}

/** The window's orders that satisfy `fits`, as it last saw them. */
const known = ({ sold }: ChaosWindow, fits: (order: Order) => unknown) =>
  sold.map(({ order }) => order).filter(fits)

/** Defines an operation that performs one step on one of the window's orders. */
export const stepOn = (
  name: string,
  fits: (order: Order) => unknown,
  work: (window: ChaosWindow, order: Order, step: StepId) => Promise<Order>,
) => ({
  name,
  can: (window: ChaosWindow) => known(window, fits).length > 0,
  async run(window: ChaosWindow) {
    const order = window.random.pick(known(window, fits))
    // A retry must make the same choices.
    const seed = window.random.next()
    await change(window, name, order.orderId, step =>
      work({ ...window, random: seededRandom(seed) }, order, step),
    )
  },
})

/** How many orders to check when looking for a suitable one. */
const lookedAt = 12

/** Reads the orders starting at this id. Returns none if the cluster is unreachable. */
export async function ordersFrom(
  { connection }: ChaosWindow['terminal'],
  orderId: string,
  limit: number,
): Promise<Order[]> {
  const { kvs } = await connection
    .range(`order:${orderId}`, 'order;', { limit })
    .catch((): { kvs: KeyValue[] } => ({ kvs: [] }))
  return kvs.map(kv => keyspace.order.read(kv)).filter(order => order.status !== 'abandoned')
}

/** Picks an order from any till that was started just after one of this window's orders. This relies on ids sorting by time. */
export async function recentOrder(
  { terminal, sold, random }: ChaosWindow,
  isWanted: (order: Order) => boolean,
): Promise<Order | undefined> {
  if (sold.length === 0) return undefined
  const orders = await ordersFrom(terminal, random.pick(sold).order.orderId, lookedAt)
  const wanted = orders.filter(isWanted)
  // A renewal's id is a hash, so the list can differ between two runs. A single draw keeps their later choices the same.
  return wanted[random.below(wanted.length)]
}

/** Performs a step on an order. If the outcome is unknown, the window later retries the step or queries its outcome. */
export async function change(
  window: ChaosWindow,
  operation: string,
  orderId: string,
  work: (step: StepId) => Promise<Order>,
): Promise<'ok' | 'refused' | 'unknown' | 'broken'> {
  const { terminal, recorder } = window
  const step: StepId = { orderId, operationId: newId() }
  const subject = { does: 'change-order', ...step } as const
  const tryIt = async (name: string, how: () => Promise<Order>) => {
    const told = await recorder.attempt(name, subject, how)
    if (told.outcome === 'ok') note(window, told.value)
    if (told.outcome === 'unknown')
      window.unsettled.push({
        again: async () => void (await tryIt(operation, () => work(step))),
        settle: async () => void (await tryIt('settle a step', settled)),
      })
    return told.outcome
  }
  const settled = async () => {
    const order = await terminal.selling.settleStep(step).catch(stillUnknown)
    if (!order) throw new Refusal('ORDER_ABANDONED', { orderId })
    return order
  }
  return tryIt(operation, () => work(step))
}

/** A query that fails says nothing about the outcome, so a page asks again. */
export const stillUnknown = (error: unknown): Promise<never> => Promise.reject(unknownAfter(error))

/** Remembers the order's unrefunded tickets, for this window's later operations. */
export function note(window: ChaosWindow, order: Order): void {
  remember(window, order, order.status === 'reserved' ? [] : keptLines(order))
}
