import type { KioskSaleResult } from '#shared/audience/contract'
import { newId } from '#shared/base/ids'
import { isRefusal, Refusal } from '#shared/contract/refusals'
import { salesEndMs } from '#shared/events/event'
import type { Order } from '#shared/orders/order'
import { keptLines, openCard } from '#shared/orders/order-rules'
import type { Basket } from '#shared/selling/contract'
import { untilAnswered } from '../../cluster/etcd/until-answered'
import { isPaidUnattended } from '../../terminal/hosted'
import type { Unattended } from '../selling'
import { whose } from './baskets'
import { charge, devicesAt, requirePaper } from './devices'
import { askAtCounter, isPlainReservation, shownOrder } from './orders'
import type { KioskDependencies } from './parts'
import { beginPickup, clearUp, leaveToCounter, settle } from './pickup'
import { endPickup, handOut, wasHandedOut } from './pickups'
import { receiptWaysOf } from './receipts'
import { sellerOf } from './seller'
import type { Visit } from './visit'

export type KioskServing = ReturnType<typeof createServing>

/** The order being served and, for a reservation, the step that starts its payment. */
interface KioskSaleRef {
  orderId: string
  operationId?: string
}

/** Takes payment and prints tickets for one customer at a time, because the till has one card terminal and one printer. */
export function createServing(parts: KioskDependencies, terminal: Unattended) {
  const { replica, paper, clock, signal, log } = parts
  const { selling } = terminal
  let isBusy = false
  /** Orders whose last attempt is still being cleaned up. A new attempt would be mistaken for part of the last one. */
  const clearing = new Set<string>()

  /** Checks the devices, then takes payment for the order returned by `begin` and prints its tickets. */
  async function serve(visit: Visit, sale: KioskSaleRef, dueMinor: number, begin: () => Promise<Order>) {
    const { pays, prints } = devicesAt(parts, visit.origin)
    if (dueMinor > 0 && !pays) throw new Refusal('WINDOW_CANNOT', { why: 'no-card-terminal' })
    if (visit.origin.at !== 'foyer') throw new Refusal('WINDOW_CANNOT', { why: 'no-paper' })
    if (isBusy || clearing.has(sale.orderId)) throw new Refusal('WINDOW_CANNOT', { why: 'busy' })
    isBusy = true
    try {
      if (prints || dueMinor === 0) await requirePaper(parts)
      visit.paid = undefined
      return await withPickup(visit, sale, begin)
    } finally {
      isBusy = false
    }
  }

  async function withPickup(
    visit: Visit,
    sale: KioskSaleRef,
    begin: () => Promise<Order>,
  ): Promise<KioskSaleResult> {
    const { orderId } = sale
    const isOwn = await beginPickup(terminal, orderId).catch((error: unknown) => giveUp(sale, error))
    if (!isOwn) throw new Refusal('WINDOW_CANNOT', { why: 'busy' })
    let order = await begin().catch((error: unknown) => giveUp(sale, error))
    try {
      const card = openCard(order)
      const outcome = card && (await charge(parts, visit, order, card))
      if (card && outcome) order = await settle(terminal, order, card, outcome)
      if (outcome?.is === 'not-done') {
        await end(orderId)
        return { is: 'not-paid', why: outcome.why }
      }
      if (order.status === 'sold') return await print(visit, order, card !== undefined)
      await leaveToCounter(terminal, orderId, 'card-unknown')
    } catch (err) {
      if (isRefusal(err, 'ASK_AT_COUNTER')) return giveUp(sale, err)
      log.warn(
        { 'event.action': 'pickup-failed', 'order.id': orderId, err },
        'passed an order to the counter',
      )
      later(orderId, () => clearUp(parts, orderId))
    }
    return { is: order.status === 'sold' ? 'at-counter' : 'unknown', order: shownOrder(parts, order) }
  }

  /** A plain refusal means that nothing changed. After any other failure, a delayed message may still change the order. */
  async function giveUp({ orderId, operationId }: KioskSaleRef, error: unknown): Promise<never> {
    if (isRefusal(error) && error.code !== 'OUTCOME_UNKNOWN') await end(orderId)
    else later(orderId, () => clearUp(parts, orderId, operationId))
    throw error
  }

  async function print(visit: Visit, order: Order, isJustPaid: boolean): Promise<KioskSaleResult> {
    const receiptWays = isJustPaid && order.totalMinor > 0 ? await receiptWaysOf(parts, order) : undefined
    if (!(await handOut(terminal, sellerOf(parts), order))) throw askAtCounter('collected', order)
    visit.paid = receiptWays && { order, receiptWays }
    visit.set({ isPrinting: true })
    const isOut = await paper.handOver(order).finally(() => visit.set({ isPrinting: false }))
    if (!isOut) await leaveToCounter(terminal, order.orderId, 'not-printed')
    else await end(order.orderId)
    const shown = shownOrder(parts, order)
    return isOut ? { is: 'printed', order: shown, receiptWays } : { is: 'at-counter', order: shown }
  }

  /** Tries once, then retries in the background so that the customer is not kept waiting. */
  const end = (orderId: string) =>
    endPickup(parts, orderId).catch(() => later(orderId, () => endPickup(parts, orderId)))

  function later(orderId: string, work: () => Promise<void>): void {
    clearing.add(orderId)
    untilAnswered(work, { signal })
      .catch((err: unknown) => {
        if (!signal.aborted)
          log.error(
            { 'event.action': 'pickup-left', 'order.id': orderId, err },
            'this sale will be ended at the next start',
          )
      })
      .finally(() => clearing.delete(orderId))
  }

  /** Even free tickets have a payment, because the payment holds the receipt number. */
  const byCard = (amountMinor: number) => [{ method: 'card' as const, amountMinor }]

  function isOnSale({ lines }: Order): boolean {
    const events = lines.map(({ eventId }) => replica.state.inventories.get(eventId)?.event?.value)
    return events.every(event => event && event.status !== 'cancelled' && salesEndMs(event) > clock.now())
  }

  return {
    buy(visit: Visit, { basketId, orderId, totalMinor }: Basket, language: string | undefined) {
      const sale = { basketId, orderId, ...whose(visit, language), payments: byCard(totalMinor) }
      return serve(
        visit,
        sale,
        totalMinor,
        async () => (await selling.beginPayment(sellerOf(parts), sale)).order,
      )
    },

    /** @throws Refusal `ASK_AT_COUNTER`, `WINDOW_CANNOT` */
    async collect(visit: Visit, order: Order): Promise<KioskSaleResult> {
      const { orderId, totalMinor } = order
      if (replica.state.pickups.has(orderId)) throw askAtCounter('staff-only', order)
      if (order.status !== 'paying' && keptLines(order).length === 0) throw askAtCounter('over', order)
      if (order.status === 'sold') {
        const isReissued = order.lines.some(({ issue }) => issue) || order.exchanges !== undefined
        if (!isPaidUnattended(replica.state, order) || isReissued || (await wasHandedOut(parts, order)))
          throw askAtCounter('collected', order)
        return serve(visit, { orderId }, 0, async () => order)
      }
      if (!isPlainReservation(order) || !isOnSale(order)) throw askAtCounter('staff-only', order)
      const step = { orderId, operationId: newId(), payments: byCard(totalMinor) }
      return serve(visit, step, totalMinor, () =>
        selling.collect(sellerOf(parts), step).catch((error: unknown) => {
          throw isRefusal(error, 'ORDER_IS') ? askAtCounter('staff-only', order) : error
        }),
      )
    },
  }
}
