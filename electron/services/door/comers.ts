import { readTicketCode } from '#shared/codes/ticket-code'
import type { DoorVerdict } from '#shared/door/contract'
import type { DoorResult } from '#shared/door/entry'
import { type ListedTicket, standIn, type TicketIssue, ticketOn } from '#shared/door/listed-order'
import { ticketsWithCode } from '#shared/orders/elsewhere'
import { placeId } from '#shared/orders/ticket-id'
import { holderOnCard } from '#shared/seasons/card'
import { verifyTicket } from '../codes'
import { strayCodeId } from '../orders'
import { clockSlackMs, type DoorList } from './list'

/** One person at the door, and their ticket's status on the list. */
export interface Comer extends Pick<DoorVerdict, 'doubt' | 'isUnlisted' | 'isWithdrawn'> {
  orderId?: string | undefined
  /** Absent if the code presented is not a ticket for this venue. */
  holds?: { eventId: string; ticketId: string; paper?: TicketIssue }
  ticket?: ListedTicket | undefined
  flaw?: DoorResult | undefined
  /** The other tickets whose only barcode is the one that was presented. */
  companions?: readonly ListedTicket[] | undefined
  /** The code presented, if it is not on the list. It may be the old barcode of an unlisted order. */
  unknown?: readonly string[]
  /** Identifies a code that this venue did not issue, whether or not it is on the list. */
  codeId?: string
}

/**
 * Looks up an order's ticket holders in the current list.
 * @param isFresh whether the order has just been read from the cluster
 */
export type Comers = (isFresh: boolean) => Comer[]

const unpaid = (isFresh: boolean): Comer => (isFresh ? { flaw: 'unpaid' } : { doubt: 'paid' })

export const byName =
  (
    list: DoorList,
    { orderId, eventId, ticketIds }: { orderId: string; eventId: string; ticketIds: readonly string[] },
  ): Comers =>
  isFresh => {
    const order = list.orders.get(orderId)
    return [...new Set(ticketIds)].map((ticketId): Comer => {
      const ticket =
        order &&
        [...order.tickets, ...standIn(order)].find(
          ticket => ticket.eventId === eventId && ticket.ticketId === ticketId,
        )
      if (!ticket) return { orderId, flaw: 'replaced' }
      const comer = { orderId, holds: { eventId, ticketId }, ticket, flaw: ticket.gone }
      return ticket.gone || order?.isPaid ? comer : { ...comer, ...unpaid(isFresh) }
    })
  }

/** Outcomes in order of precedence, for choosing among the possible interpretations of a scan. */
const telling = ['genuine', 'ask', 'revoked', 'changed', 'unknown-terminal']

/** Sorts the tickets that one card represents: first the ticket for a performance at this door, then the customer's next one. */
function byTurn(list: DoorList, eventId: string | undefined) {
  type Ticket = { eventId: string; gone?: string | undefined }
  const served = [...list.admitting(eventId), ...list.hosting(eventId)].map(
    performance => performance.eventId,
  )
  const rankOf = (ticket: Ticket) => {
    const at = served.indexOf(ticket.eventId)
    if (at >= 0) return at + (ticket.gone ? served.length : 0)
    const aheadMs = Date.parse(list.performance(ticket.eventId)?.start ?? '') - list.now()
    return !ticket.gone && aheadMs > 0 ? 2 * served.length + aheadMs : Number.MAX_SAFE_INTEGER
  }
  return (one: Ticket, other: Ticket) => rankOf(one) - rankOf(other)
}

/** @param served the performance that the door is set to */
export function byCode(list: DoorList, readings: readonly string[], served?: string): Comers {
  const keysOf = (terminalId: string) => list.till(terminalId)?.keys ?? []
  const [best] = readings
    .flatMap(text => {
      const read = readTicketCode(text)
      return read.outcome === 'ticket'
        ? [{ code: read.ticket, signed: verifyTicket(text, keysOf).outcome }]
        : []
    })
    .sort((one, other) => telling.indexOf(one.signed) - telling.indexOf(other.signed))
  if (!best)
    return isFresh => [
      byOldCode(list, readings, served, isFresh) ?? byNumber(list, readings, served, isFresh),
    ]
  const { code, signed } = best
  const { orderId, areaId, slot, issue } = code
  const holderId = holderOnCard(code)
  // A new till, or one whose key was revoked, may have generated a key since the list was built.
  const mayBeNewKey = signed !== 'revoked' && keysOf(code.terminalId).every(({ revokedAt }) => revokedAt)

  function comerOf(isFresh: boolean): Comer {
    const order = list.orders.get(orderId)
    const { card } =
      (holderId &&
        order?.tickets.filter(ticket => ticket.card?.holderId === holderId).sort(byTurn(list, served))[0]) ||
      {}
    // An earlier issue of the card is treated as an earlier issue of that ticket.
    const paper = card
      ? { ...card.paper, issue: card.paper.issue + issue - card.issue }
      : { eventId: code.eventId, areaId, slot, issue }
    const { eventId } = paper
    const { ticket, flaw } = ticketOn(order, paper)
    const comer = { orderId, ticket, holds: { eventId, ticketId: ticket?.ticketId ?? placeId(paper), paper } }
    const isProven = signed === 'genuine' || (signed === 'ask' && flaw !== 'unlisted' && order?.isPaid)
    if (!isProven && (isFresh || !(signed === 'ask' || mayBeNewKey))) return { flaw: 'forged' }
    if (flaw && flaw !== 'unlisted') return { ...comer, flaw }
    if (!isProven) return { ...comer, doubt: 'key' }
    // Only paid orders get tickets, so if the list shows the order as unpaid, the list is stale.
    if (!flaw) return order?.isPaid || !isFresh ? comer : { ...comer, flaw: 'unpaid' }
    // A swap leaves no trace of the old seat. An order or reprint that is missing from the cluster was lost in a restore.
    if (isFresh && order && !ticket) return { ...comer, flaw: 'replaced' }
    const { whole } = list
    const isOlder = whole?.eventIds.includes(eventId) && Date.parse(code.issuedAt) < whole.atMs - clockSlackMs
    return !isFresh && isOlder ? { ...comer, doubt: 'gone' } : { ...comer, isUnlisted: true }
  }
  return isFresh => [comerOf(isFresh)]
}

export const isOldCode = (list: DoorList, text: string): boolean =>
  byOldCode(list, [text], undefined, false) !== undefined

/** A ticket from another system has no signature, so it can only be validated against the list. */
function byOldCode(
  list: DoorList,
  readings: readonly string[],
  served: string | undefined,
  isFresh: boolean,
): Comer | undefined {
  const papers = [...list.orders.values()].flatMap(order =>
    (order.oldPapers ?? []).map(oldPaper => ({ ...oldPaper, order })),
  )
  for (const reading of readings) {
    const [first] = ticketsWithCode(papers, reading)
      .map(({ order, paper, isCancelled, code }) => {
        const { ticket, flaw } = isCancelled
          ? { ticket: undefined, flaw: 'refunded' as const }
          : ticketOn(order, paper)
        return {
          order,
          paper,
          ticket,
          isCancelled,
          code,
          eventId: paper.eventId,
          gone: flaw === 'unlisted' ? ('replaced' as const) : flaw,
        }
      })
      .sort(byTurn(list, served))
    if (!first) continue
    const { order, paper, ticket, eventId, gone, isCancelled, code } = first
    const holds = { eventId, ticketId: ticket?.ticketId ?? placeId(paper), paper }
    const companions = !gone
      ? order.tickets.filter(
          other => other.partyCode === code && other.eventId === eventId && !other.gone && other !== ticket,
        )
      : undefined
    const comer: Comer = {
      orderId: order.orderId,
      ticket,
      holds,
      flaw: gone,
      isWithdrawn: isCancelled,
      companions,
      codeId: strayCodeId(readings[0] ?? ''),
    }
    // A reservation that was moved to other seats has no new ticket yet.
    if (gone === 'replaced' && !order.isPaid && isFresh) return { ...comer, flaw: 'unpaid' }
    return gone || order.isPaid ? comer : { ...comer, ...unpaid(isFresh) }
  }
  return undefined
}

/**
 * Receipts, reservation slips and collection codes show the order number, and an old confirmation shows the old order
 * number. None of these documents is a ticket.
 */
function byNumber(
  list: DoorList,
  readings: readonly string[],
  served: string | undefined,
  isFresh: boolean,
): Comer {
  const numbers = readings.map(text =>
    text
      .trim()
      .toUpperCase()
      .replace(/(?<=\d{6})-[A-Z2-7]{8}$/, ''),
  )
  const orders = [...list.orders.values()]
  // One old order may have been split into several. Two sellers may also have given the same number to different
  // customers.
  const numbered = orders.filter(({ oldNumber }) => oldNumber && numbers.includes(oldNumber.toUpperCase()))
  const [old] = numbered
    .flatMap(order => order.tickets.map(ticket => ({ ...ticket, order })))
    .sort(byTurn(list, served))
  if (new Set(numbered.map(ticket => ticket.name)).size > 1) return { flaw: 'receipt' }
  const order = orders.find(({ number }) => numbers.includes(number)) ?? old?.order
  if (!order) return { flaw: 'unreadable', unknown: readings, codeId: strayCodeId(readings[0] ?? '') }
  return { orderId: order.orderId, flaw: order.isPaid || !isFresh ? 'receipt' : 'unpaid' }
}
