import { isManualTicketInUse, lostToCancellation } from '../cancelling/called-off'
import type { TicketCode } from '../codes/ticket-code'
import { movesOf, scannedPaper } from '../moves/moved-tickets'
import { oldPapersOf } from '../orders/elsewhere'
import type { Exchange, Order, Place, TicketLine } from '../orders/order'
import { isSamePlace, keptLines } from '../orders/order-rules'
import { hasValidTickets, stateOf } from '../orders/order-states'

export interface ListedTicket
  extends Pick<
    TicketLine,
    'eventId' | 'areaName' | 'placeLabel' | 'door' | 'ticketType' | 'priceType' | 'priceName'
  > {
  /** The ticket's first place in its order, so that a guest who is given another seat has not come twice. */
  ticketId: string
  /** The places that its paper may show: after a move, also earlier ones. */
  papers: string[]
  issue: number
  /** The season card that stands for it, with its valid printing. */
  card?: { holderId: string; issue: number; paper: TicketIssue }
  /** It has no paper but this barcode of the venue's earlier system, which its whole party shares. */
  partyCode?: string | undefined
  gone?: 'refunded' | 'replaced' | undefined
}

/** What a door knows of an order. It has no money and no address. */
export interface ListedOrder {
  orderId: string
  number: string
  name: string | undefined
  isPaid: boolean
  /** It is or was a reservation, so a ticket that has gone was not refunded. */
  wasNeverPaid?: boolean
  /** It was sold on paper, for the start `soldFor`. After a clash its guest has no place, and so no ticket, until the order `goesOnIn` gives one. */
  blank?: {
    eventId: string
    soldFor: string | undefined
    isWithoutPlace: boolean
    isInUse: boolean
    isVoid?: boolean
    goesOnIn?: string | undefined
  }
  /** Tells the later of two readings. */
  steps: number
  tickets: ListedTicket[]
  /** Its performances as they were sold. A door names by these the ones that are long past. */
  soldFor?: { eventId: string; name: string; start: string; isCancelled?: boolean }[]
  /** Its number at another system or seller. */
  oldNumber?: string | undefined
  /** The papers that another system or seller has printed for it. */
  oldPapers?: {
    code: string
    paper: TicketIssue
    isCancelled?: boolean | undefined
  }[]
}

export const placeId = ({ areaId, slot }: Pick<Place, 'areaId' | 'slot'>): string => `${areaId}.${slot}`

export function listedOrder(order: Order, name: string | undefined): ListedOrder {
  const { orderId, number, exchanges = [], goods = [], blankOf } = order
  const kept = new Set(keptLines(order))
  const taken = new Set(
    order.lines.flatMap(({ eventId, ticketId }) => (ticketId ? `${eventId} ${ticketId}` : [])),
  )
  const tickets = order.lines.map(line => {
    let ticketId = firstPlace(order, line, exchanges)
    // The order has bought a place again that another of its tickets began on.
    while (!line.ticketId && taken.has(`${line.eventId} ${ticketId}`)) ticketId += '_'
    taken.add(`${line.eventId} ${ticketId}`)
    return listedTicket(order, line, ticketId, kept.has(line) ? undefined : 'refunded')
  })
  const given = kept.size > 0 ? 'replaced' : 'refunded'
  for (const [at, { from }] of exchanges.entries())
    for (const line of from)
      tickets.push(listedTicket(order, line, firstPlace(order, line, exchanges.slice(0, at)), given))
  return {
    orderId,
    number,
    name,
    isPaid: hasValidTickets(order),
    ...(!stateOf(order).isRevenue && { wasNeverPaid: true }),
    steps: order.operations.length,
    tickets,
    soldFor: [...new Map(order.lines.map(line => [line.eventId, line])).values()].map(line => ({
      eventId: line.eventId,
      name: line.eventName,
      start: line.eventStart,
      ...(lostToCancellation(order, line.eventId) && { isCancelled: true }),
    })),
    ...(order.elsewhere && {
      oldNumber: order.elsewhere.number,
      oldPapers: oldPapersOf(
        order,
        [...kept].map(line => beforeMoves(order, line)),
      ).map(({ code, eventId, areaId, slot, issue, isCancelled }) => ({
        code,
        paper: { eventId, areaId, slot, issue },
        isCancelled,
      })),
    }),
    ...(blankOf && {
      blank: {
        eventId: blankOf,
        soldFor: order.blankTicket?.eventStart,
        isWithoutPlace: goods.some(one => !one.returnedIn),
        isInUse: isManualTicketInUse(order),
        isVoid: order.status === 'void',
        goesOnIn: order.rebooked?.at(-1)?.orderId,
      },
    }),
  }
}

/** The tickets that the order no longer has, each once. One that only changed its seat is not among them. */
export function goneTickets({ tickets }: ListedOrder): ListedTicket[] {
  const latest = new Map(tickets.toReversed().map(one => [`${one.eventId} ${one.ticketId}`, one]))
  return [...latest.values()].filter(({ gone }) => gone)
}

/** An old paper names the place that its ticket had before the performance moved to another plan. */
const beforeMoves = (order: Order, line: TicketLine): TicketLine => ({
  ...line,
  ...movesOf(order, line)[0]?.from,
})

function firstPlace(order: Order, line: TicketLine, exchanges: readonly Exchange[]): string {
  let first = line
  for (const { from, to } of exchanges.toReversed()) {
    if (first.ticketId) break
    const given = from[to.findIndex(place => isSamePlace(place, first))]
    if (given?.eventId === line.eventId) first = given
  }
  return first.ticketId ?? placeId(movesOf(order, first)[0]?.from ?? first)
}

function listedTicket(
  order: Order,
  line: TicketLine,
  ticketId: string,
  gone: ListedTicket['gone'],
): ListedTicket {
  const { eventId, areaName, placeLabel, door, ticketType, priceType, priceName, issue = 1 } = line
  const { areaId, slot, season } = line
  const earlier = movesOf(order, line).map(({ from }) => ({ ...from, eventId }))
  const isOwn = (place: Place) => {
    const paper = scannedPaper(order, { place, issue })
    return paper.is !== 'valid' || paper.line === line
  }
  const old = order.elsewhere?.tickets.find(
    ticket => !ticket.isCancelled && ticket.eventId === eventId && placeId(ticket) === ticketId,
  )
  const papers = (earlier.length > 0 ? [line, ...earlier].filter(isOwn) : [line]).map(placeId)
  return {
    ticketId,
    eventId,
    areaName,
    placeLabel,
    door,
    ticketType,
    priceType,
    priceName,
    papers,
    issue,
    gone,
    ...(old?.partyCode &&
      issue === 1 &&
      isSamePlace(old, beforeMoves(order, line)) && { partyCode: old.partyCode }),
    ...(season?.card && {
      card: { holderId: season.holderId, issue: season.card, paper: { eventId, areaId, slot, issue } },
    }),
  }
}

export type TicketIssue = Pick<TicketCode, 'eventId' | 'areaId' | 'slot' | 'issue'>

/** The ticket that a paper was printed for, and what is wrong with it. An `unlisted` one may be newer than the list. */
export function ticketOn(
  order: ListedOrder | undefined,
  paper: TicketIssue,
): { ticket?: ListedTicket | undefined; flaw: ListedTicket['gone'] | 'unlisted' } {
  const place = placeId(paper)
  const those =
    order?.tickets.filter(ticket => ticket.eventId === paper.eventId && ticket.papers.includes(place)) ?? []
  const printed = those.filter(({ issue }) => issue === paper.issue)
  const same = printed.find(({ gone }) => !gone) ?? printed[0]
  if (same) return { ticket: same, flaw: same.gone }
  const later = those.find(({ issue }) => issue > paper.issue)
  if (later) return { ticket: later, flaw: later.gone ?? 'replaced' }
  return { ticket: those.find(({ gone }) => !gone), flaw: 'unlisted' }
}

/** A blank without a place has no ticket. This one stands for its guest, so that a door can let them out and in again. */
export function standIn({ blank: manualTicket, tickets }: ListedOrder): ListedTicket[] {
  if (!manualTicket || tickets.length > 0) return []
  const nameless = { areaName: '', placeLabel: '', ticketType: '', priceType: '', priceName: '' }
  return [{ ...nameless, eventId: manualTicket.eventId, ticketId: 'blank', papers: [], issue: 1 }]
}
