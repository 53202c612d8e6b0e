import type { LeftOrder } from '#shared/audience/staff-contract'
import type { Service } from '#shared/contract/service'
import { coded } from '#shared/languages/coded'
import type { Order } from '#shared/orders/order'
import { keptLines, openCard } from '#shared/orders/order-rules'
import { type KioskCollection, keyspace } from '../../data/keyspace'
import { audienceRulesOf, toldState } from '../../data/replica'
import type { Actor } from '../../terminal/audit-log'
import { withChangedFields } from '../../terminal/changed-fields'
import { editRecord } from '../../terminal/edit-record'
import { hostOf, isPaidUnattended } from '../../terminal/hosted'
import type { TerminalParts } from '../../terminal/uses'
import { readOrder } from '../orders'
import type { DoneStep } from '../selling'
import { endPickup, handOut } from './pickups'

/** The staff-facing side of the kiosk: its rules, and the orders that it refers to the counter. */
export interface LeftOrders extends Service<'audienceDesk', 'rules' | 'setRules'> {
  left(nothing: unknown, signal: AbortSignal | undefined): AsyncGenerator<{ orders: LeftOrder[] }, void, void>
  /** Removes an order from the counter's list once a cashier has printed it, settled its card payment or refunded it. */
  after(done: DoneStep): void
  close(): void
}

export function createLeftOrders(options: TerminalParts): LeftOrders {
  const { connection, replica, log } = options
  const onWritten = (revision: number) => replica.reached(revision)
  const failed = (err: unknown) =>
    log.warn({ 'event.action': 'pickup-not-ended', err }, 'could not note that an order was handed out')

  /** Pickups that the kiosk has given up on, or that belong to a kiosk that has crashed. */
  const leftNow = (): KioskCollection[] =>
    [...replica.state.pickups.values()].filter(
      ({ why, terminalId }) => why || !replica.state.presences.has(hostOf(replica.state, terminalId)),
    )
  const leftIds = () => leftNow().flatMap(({ orderId, why }) => [orderId, why])
  const told = toldState(leftIds().join())
  const close = replica.onChange(() => {
    if (replica.state.pickups.size === 0 && told.state() === '') return
    const now = leftIds().join()
    if (now !== told.state()) told.set(now)
  })

  async function leftOrder({ orderId, terminalId }: KioskCollection): Promise<LeftOrder[]> {
    const order = await readOrder(connection, orderId).catch(() => undefined)
    if (order?.status !== 'sold' && order?.status !== 'paying') return []
    const places = keptLines(order).map(({ eventId, areaId, slot }) => ({ eventId, areaId, slot }))
    const why = order.status === 'sold' ? 'not-printed' : 'card-unknown'
    const servedAt = hostOf(replica.state, terminalId)
    return places.length > 0 ? [{ orderId, number: order.number, why, servedAt, places }] : []
  }

  async function dealtWith(by: Actor, order: Order) {
    if (isPaidUnattended(replica.state, order)) await handOut(options, by, order)
    if (replica.state.pickups.has(order.orderId)) await endPickup(options, order.orderId)
  }

  return {
    close,
    async *left(_, signal) {
      while (!signal?.aborted) {
        const seen = told.state()
        yield { orders: (await Promise.all(leftNow().map(leftOrder))).flat() }
        await told.changed(seen, signal)
      }
    },
    after({ order, isUnattended }) {
      if (!replica.state.pickups.has(order.orderId) || isUnattended || openCard(order)) return
      const step = order.steps?.at(-1)
      const isOut = step?.action === 'reprint' || step?.action === 'sale' || keptLines(order).length === 0
      if (step && (isOut || order.status !== 'sold')) dealtWith({ username: step.by }, order).catch(failed)
    },

    rules: async () => audienceRulesOf(replica.state),
    async setRules(by, { seen, wanted }) {
      const kind = keyspace.config.audience
      await editRecord(options, { kind, key: kind.key(), by, what: coded.thing.window() }, stored => {
        const next = withChangedFields('window', { now: { ...seen, ...stored }, seen, wanted })
        if (!next) return { value: stored }
        return { value: next, action: 'window-set', detail: wanted, onWritten }
      })
    },
  }
}
