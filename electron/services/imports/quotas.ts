import { lossesAt } from '#shared/cancelling/called-off'
import { isRefusal, Refusal } from '#shared/contract/refusals'
import type { Service } from '#shared/contract/service'
import { amountOf } from '#shared/drawers/figures'
import type { Event } from '#shared/events/event'
import type { StatementRow } from '#shared/imports/contract'
import type { ImportEntry } from '#shared/imports/entries'
import { statementOf, totalsOf } from '#shared/imports/statement'
import { dueFromAgency } from '#shared/orders/elsewhere'
import type { Order, Refund } from '#shared/orders/order'
import { agencyOf, blockedAtOnce, rangesOf } from '#shared/selling/block'
import { remove } from '../../cluster/etcd/txn'
import { formatVersions, keyspace } from '../../data/keyspace'
import { keptOf, type ReplicaState, typesSelling } from '../../data/replica'
import type { Actor } from '../../terminal/audit-log'
import { caughtUp } from '../../terminal/caught-up'
import { editRecord, found } from '../../terminal/edit-record'
import { raiseFor } from '../../terminal/raise-format-version'
import type { TerminalParts } from '../../terminal/uses'
import { agenciesAt } from '../house-seats'
import type { Approved, SellingService } from '../selling'
import { readImported } from './lists/tickets/orders'

const keysAtOnce = 100

/** The refunds that an agency still owes on an order for this performance. */
const dueAt = (order: Order, event: Event | undefined): Refund[] =>
  dueFromAgency(order).filter(
    refund => event && lossesAt(order, event).some(({ refunds }) => refunds.includes(refund)),
  )

/** Whether an exchange has moved any of an order's tickets to or from this performance. */
const hasChangedDate = ({ exchanges = [] }: Order, eventId: string): boolean =>
  exchanges.some(({ from, to }) => {
    const [left, came] = [from, to].map(places => places.filter(place => place.eventId === eventId).length)
    return left !== came
  })

/** The keys of the claims that return to an agency's quota when their tickets are cancelled. */
function lentBy(state: ReplicaState, eventId: string, agency: string): string[] {
  const event = state.inventories.get(eventId)?.event?.value ?? {}
  return [...state.lent].flatMap(([key, { value }]) =>
    key.startsWith(keyspace.claim.prefix(eventId)) && agencyOf(value, event) === agency ? key : [],
  )
}

/** The places that agencies sell. A quota is a hold in the agency's name, and the agency's lists arrive as imports. */
export function createQuotas(
  parts: TerminalParts & { selling: SellingService },
): Service<
  'imports',
  'quotas' | 'statement' | 'handOutQuota' | 'takeQuotaBack' | 'setFinalList' | 'agencyRefunded',
  Approved
> {
  const { connection, replica, selling } = parts

  const isAhead = (event: Event | undefined) =>
    event !== undefined &&
    event.status !== 'cancelled' &&
    Date.parse(event.end ?? event.start) > parts.clock.now()

  /** Without `isFinal`, this only records that the agency has had a quota. */
  async function note(by: Actor, eventId: string, agency: string, isFinal?: boolean): Promise<void> {
    if (!(await raiseFor(parts, by, formatVersions.changes))) throw new Refusal('HOUSE_NOT_RAISED', {})
    const kind = keyspace.agencyList
    await editRecord(parts, { kind, key: kind.key(eventId, agency), by, what: agency }, had => {
      const value = { ...had, eventId, agency, isFinal: isFinal ?? had?.isFinal ?? false }
      return had?.isFinal === value.isFinal
        ? { value: had }
        : { value, action: 'agency-list-set', detail: { agency, isFinal: value.isFinal } }
    })
  }

  return {
    async quotas() {
      const lists = keptOf(await caughtUp(parts), keyspace.agencyList)
      const orders = (await readImported(parts)).map(({ value }) => value)
      const sold = orders.flatMap(({ elsewhere, lines }) => (elsewhere?.agency ? lines : []))
      await replica.open(new Set([...lists.values(), ...sold].map(({ eventId }) => eventId)))
      const { state } = replica
      const sales = new Map<string, StatementRow[]>()
      for (const order of orders)
        for (const row of statementOf(order)) {
          const key = `${row.eventId} ${order.elsewhere?.agency}`
          if (!sales.get(key)?.push(row)) sales.set(key, [row])
        }
      const due = orders.filter(order => dueFromAgency(order).length > 0)
      /** An exchange may have moved an agency's customer to a performance for which the agency has no quota. */
      function agenciesOf(eventId: string) {
        const listed = agenciesAt(state, eventId)
        const event = state.inventories.get(eventId)?.event?.value
        const owing = new Set(
          due.flatMap(order => (dueAt(order, event).length > 0 && order.elsewhere?.agency) || []),
        )
        const others = [...owing].filter(name => listed.every(entry => entry.agency !== name))
        return [...listed, ...others.map(agency => ({ agency, held: [], isFinal: true }))]
      }
      const quotas = [...state.inventories.keys()].flatMap(eventId =>
        agenciesOf(eventId).map(({ agency, held, isFinal }) => {
          const { sold, owesMinor, refundedHere } = totalsOf(sales.get(`${eventId} ${agency}`) ?? [])
          const event = state.inventories.get(eventId)?.event?.value
          const dueMinor = amountOf(
            due.flatMap(order => (order.elsewhere?.agency === agency ? dueAt(order, event) : [])),
          )
          const exchanged = orders
            .filter(
              order => dueMinor > 0 && order.elsewhere?.agency === agency && hasChangedDate(order, eventId),
            )
            .map(order => order.elsewhere?.number ?? order.number)
          return {
            agency,
            eventId,
            held: event?.status === 'cancelled' ? 0 : held.length,
            ...(event?.status === 'cancelled' && { isCancelled: true }),
            ...(held.length === 0 &&
              isAhead(event) &&
              lentBy(state, eventId, agency).length > 0 && { hasLent: true }),
            sold,
            owesMinor,
            isFinal,
            ...(dueMinor > 0 && { dueMinor }),
            ...(exchanged.length > 0 && { exchanged }),
            ...(refundedHere > 0 && { refundedHere }),
          }
        }),
      )
      return { quotas }
    },

    async statement({ agency }) {
      const orders = (await readImported(parts)).map(({ value }) => value)
      return { rows: orders.filter(order => order.elsewhere?.agency === agency).flatMap(statementOf) }
    },

    async handOutQuota(by, { agency }) {
      const state = await caughtUp(parts)
      const entries: ImportEntry<'tickets'>[] = []
      const events = [...state.inventories.values()]
        .flatMap(({ event }) => event?.value ?? [])
        .filter(isAhead)
      for (const { eventId, currency } of events.sort((a, b) => a.start.localeCompare(b.start))) {
        const held = agenciesAt(state, eventId).find(entry => entry.agency === agency)?.held ?? []
        if (held.length > 0) await note(by, eventId, agency, false)
        for (const place of held) {
          const { name: priceName, priceMinor = 0 } = typesSelling(state, place)[0]?.prices[0] ?? {}
          const tickets = [{ areaId: place.areaId, slot: place.slot, priceMinor }]
          entries.push({
            order: { key: agency },
            performance: eventId,
            state: 'unpaid',
            currency,
            priceName,
            tickets,
          })
        }
      }
      return { kind: 'tickets', entries }
    },

    async takeQuotaBack(by, { operationId, agency, eventId }) {
      await note(by, eventId, agency)
      const state = await caughtUp(parts)
      // From now on, a ticket that the agency cancels goes on general sale rather than back to the quota.
      const ops = lentBy(state, eventId, agency).map(key =>
        remove(keyspace.lent.prefix() + key.slice(keyspace.claim.prefix().length)),
      )
      while (ops.length > 0) await connection.txn({ compare: [], success: ops.splice(0, keysAtOnce) })
      const held = agenciesAt(replica.state, eventId).find(entry => entry.agency === agency)?.held ?? []
      for (let from = 0; from < held.length; from += blockedAtOnce) {
        const ranges = rangesOf(held.slice(from, from + blockedAtOnce))
        await selling.blocks.unblock(by, { operationId: `${operationId}.${from}`, eventId, ranges })
      }
    },

    async agencyRefunded(by, { operationId, agency, eventId }) {
      const event = found((await caughtUp(parts)).inventories.get(eventId)?.event, 'event', eventId).value
      for (const { value: order } of await readImported(parts)) {
        const { orderId, elsewhere } = order
        const lostIn = dueAt(order, event).map(refund => refund.operationId)
        if (elsewhere?.agency !== agency || lostIn.length === 0) continue
        await selling
          .paidByAgency(by, { orderId, operationId: `${orderId}.${operationId}`, lostIn })
          // A till has just settled this order.
          .catch((error: unknown) => isRefusal(error, 'EDITED_MEANWHILE') || Promise.reject(error))
      }
    },

    setFinalList: (by, { eventId, agency, isFinal }) => note(by, eventId, agency, isFinal),
  }
}
