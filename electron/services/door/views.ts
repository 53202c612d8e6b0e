import { joined, searchText, seeker } from '#shared/base/folded'
import { bySurname } from '#shared/customers/surname'
import type { DoorException, DoorParty, DoorTally, DoorVerdict } from '#shared/door/contract'
import {
  arrivalIn,
  exceptionsIn,
  headsIn,
  insideSince,
  isInsideOn,
  noOrder,
  type Passage,
  passagesThatCount,
} from '#shared/door/entry'
import { goneTickets, type ListedOrder, type ListedTicket, standIn } from '#shared/door/listed-order'
import { seeksSeat } from '#shared/halls/typed-seat'
import { ticketsWithCode } from '#shared/orders/elsewhere'
import { isTypedNumber } from '#shared/orders/numbers'
import { keyspace } from '../../data/keyspace'
import { type Knowledge, strayId } from './judge'
import type { DoorList, ListedEntry } from './list'
import type { DoorPerformance } from './list/venue'
import { keyOf } from './own-scans'

const partiesShown = 20
const fewestLetters = 3

export const ticketsAt = ({ tickets }: ListedOrder, { eventId }: { eventId: string }): ListedTicket[] =>
  tickets.filter(ticket => ticket.eventId === eventId && !ticket.gone)

export function tallyOf({ list, own }: Knowledge, performances: readonly DoorPerformance[]): DoorTally {
  const tally: DoorTally = { sold: 0, came: 0, inside: 0 }
  function count(passages: readonly Passage[], cameUnscanned: boolean): void {
    tally.sold++
    if (!cameUnscanned && !arrivalIn(passages)) return
    tally.came++
    if (passages.at(-1)?.way !== 'out') tally.inside++
  }
  for (const performance of performances) {
    const days = new Map(
      performance.passes.map(({ ticketType }) => [ticketType, list.dayOf(performance, ticketType)]),
    )
    const usual = list.dayOf(performance)
    for (const order of list.orders.values()) {
      const isCounted = !performance.isCancelled && !isVoidedManualTicket(order)
      for (const ticket of isCounted && order.tickets.some(({ gone }) => gone) ? goneTickets(order) : []) {
        const key = keyOf({
          ...ticket,
          day: (days.get(ticket.ticketType) ?? usual).day,
          orderId: order.orderId,
        })
        if (ticket.eventId === performance.eventId && arrivalIn(own.passagesOf(key)))
          tally.returned = (tally.returned ?? 0) + 1
      }
      if (!order.isPaid) continue
      const isBlank = list.needsNoScan(order, performance)
      if (isBlank && order.blank?.isWithoutPlace)
        for (const ticket of standIn(order))
          count(own.passagesOf(keyOf({ ...ticket, day: usual.day, orderId: order.orderId })), true)
      for (const { eventId, ticketId, ticketType } of ticketsAt(order, performance)) {
        const { day, isValid } = days.get(ticketType) ?? usual
        if (isValid) count(own.passagesOf(keyOf({ eventId, day, orderId: order.orderId, ticketId })), isBlank)
      }
    }
  }
  return tally
}

/** A manual ticket is voided so that it can be re-entered, and its customer is then counted under the new order. */
const isVoidedManualTicket = (order: ListedOrder | undefined): boolean => order?.blank?.isVoid === true

/** The number of people inside: everyone admitted today, on any ticket, who has not left. */
export function headsAt({ list, own }: Knowledge, performances: readonly DoorPerformance[]): number {
  let heads = 0
  for (const performance of performances) {
    const { eventId } = performance
    const day = list.nightOf(performance)
    const prefix = keyspace.entry.prefix(eventId, day)
    for (const key of own.entryKeys())
      if (
        key.startsWith(prefix) &&
        !isVoidedManualTicket(list.orders.get(keyspace.entry.parts(key)?.[2] ?? noOrder))
      )
        heads += headsIn(own.passagesOf(key))
    for (const order of list.orders.values()) {
      const isUnscanned = ({ ticketId }: ListedTicket) =>
        own.passagesOf(keyOf({ eventId, day, orderId: order.orderId, ticketId })).length === 0
      if (list.cameUnscanned(order, performance) && [...order.tickets, ...standIn(order)].every(isUnscanned))
        heads++
    }
  }
  return heads
}

/** The doors named on a performance's tickets. */
export function doorsOf(list: DoorList, performance: DoorPerformance): string[] {
  const doors = new Set<string>()
  for (const order of list.orders.values())
    for (const { door } of ticketsAt(order, performance)) if (door) doors.add(door)
  return [...doors].sort((one, other) => one.localeCompare(other, 'en', { numeric: true }))
}

/** @param isAlsoCode whether the text is also an old barcode, which then matches its order */
export function findParties(
  { list, own }: Knowledge,
  performances: readonly DoorPerformance[],
  text: string,
  isAlsoCode = false,
) {
  const typed = joined(text)
  const seeks = seeker(text)
  const isNamed = ({ name, number, oldNumber = '', oldPapers = [] }: ListedOrder) =>
    (isAlsoCode && ticketsWithCode(oldPapers, text).length > 0) ||
    [number, oldNumber].some(candidate => candidate && joined(candidate) === typed) ||
    // An old order number also matches without its letter prefix.
    (typed.length >= fewestLetters && oldNumber.replace(/^\D+/, '') === typed) ||
    isTypedNumber(text, number) ||
    // A two-letter surname matches only when typed in full.
    (name &&
      (typed.length >= fewestLetters
        ? seeks(searchText(name))
        : typed && name.split(' ').map(joined).includes(typed)))
  const isSeat = seeksSeat(text)
  const passagesOf = (orderId: string, performance: DoorPerformance, ticket: ListedTicket) =>
    own.passagesOf(keyOf({ ...ticket, day: list.nightOf(performance, ticket.ticketType), orderId }))
  /** The valid tickets, plus any other ticket whose holder is inside, so that they can be let out. */
  function ticketsOf(order: ListedOrder, performance: DoorPerformance): ListedTicket[] {
    const valid = [
      ...ticketsAt(order, performance),
      ...(list.cameUnscanned(order, performance) ? standIn(order) : []),
    ]
    const gone = goneTickets(order).filter(({ eventId }) => eventId === performance.eventId)
    const isInside = (ticket: ListedTicket) =>
      isInsideOn(passagesOf(order.orderId, performance, ticket), list.cameUnscanned(order, performance))
    return list.isOff(performance)
      ? [...valid, ...gone].filter(isInside)
      : [...valid, ...gone.filter(isInside)]
  }
  const isInUnscanned = (order: ListedOrder, performance: DoorPerformance) =>
    list.cameUnscanned(order, performance) &&
    [...order.tickets, ...standIn(order)].every(
      ticket => passagesOf(order.orderId, performance, ticket).length === 0,
    )
  const found = performances.flatMap(performance =>
    [...list.orders.values()].flatMap(order => {
      if (isVoidedManualTicket(order) || (!isNamed(order) && !order.tickets.some(isSeat))) return []
      const all = ticketsOf(order, performance)
      const tickets = isNamed(order) ? all : all.filter(isSeat)
      const isClash =
        !list.isOff(performance) &&
        order.isPaid &&
        order.blank?.isWithoutPlace &&
        order.blank.eventId === performance.eventId
      return tickets.length > 0 || (isClash && isNamed(order))
        ? [{ ...order, performance, tickets, needsNoScan: isInUnscanned(order, performance) }]
        : []
    }),
  )
  const strays = [...list.orders.values()]
    .filter(isNamed)
    .flatMap(order => straysOf({ list, own }, performances, order))
  const parties = found
    .sort(bySurname)
    .slice(0, partiesShown)
    .map(
      ({ performance, tickets, ...order }): DoorParty => ({
        ...order,
        eventId: performance.eventId,
        tickets: tickets.map(ticket => {
          const since = insideSince(passagesOf(order.orderId, performance, ticket))
          return { ...ticket, used: since && list.passed(since) }
        }),
      }),
    )
  const calledOff = list.calledOff().flatMap(performance => {
    const { eventId, isCancelled } = performance
    // A cancellation has already returned the tickets.
    const isFor = (ticket: ListedTicket) =>
      ticket.eventId === eventId && (isCancelled ? ticket.gone !== 'replaced' : !ticket.gone)
    const isClash = ({ blank: manualTicket, tickets }: ListedOrder) =>
      manualTicket?.eventId === eventId &&
      manualTicket.isInUse &&
      !manualTicket.goesOnIn &&
      tickets.length === 0
    return [...list.orders.values()]
      .filter(order => (order.tickets.some(isFor) || isClash(order)) && isNamed(order))
      .map(
        ({ name, number }): DoorVerdict => ({
          result: isCancelled ? 'cancelled' : 'postponed',
          name,
          number,
          performance,
        }),
      )
  })
  const isGivenBack = (ticket: ListedTicket) =>
    ticket.gone &&
    isSeat(ticket) &&
    performances.some(one => one.eventId === ticket.eventId && !list.isOff(one))
  return {
    parties: [...parties, ...strays],
    isSeatGivenBack: [...list.orders.values()].some(({ tickets }) => tickets.some(isGivenBack)),
    calledOff: calledOff.sort(bySurname).slice(0, partiesShown),
    more: Math.max(found.length, calledOff.length) > partiesShown,
  }
}

/**
 * An order's ticket holders who got in with a ticket for another performance. They are listed so that they can be let out
 * by name.
 */
function straysOf(
  { list, own }: Knowledge,
  performances: readonly DoorPerformance[],
  order: ListedOrder,
): DoorParty[] {
  const inside = [...order.tickets.filter(({ gone }) => !gone), ...goneTickets(order)].flatMap(ticket => {
    const ticketId = strayId({ orderId: order.orderId, holds: ticket })
    const since = performances
      .map(entered => ({ eventId: entered.eventId, day: list.nightOf(entered, ticket.ticketType) }))
      .map(night =>
        insideSince(own.passagesOf(keyOf({ ...night, orderId: noOrder, ticketId: ticketId ?? '' }))),
      )
      .find(Boolean)
    return since ? { ...ticket, used: list.passed(since) } : []
  })
  return [...new Set(inside.map(({ eventId }) => eventId))].map(eventId => ({
    ...order,
    eventId,
    needsNoScan: false,
    tickets: inside.filter(ticket => ticket.eventId === eventId),
  }))
}

/** Everyone who was admitted twice or without a valid ticket, or refunded or exchanged afterwards, according to the cluster's scans. */
export function exceptionsAt(list: DoorList, eventId: string): DoorException[] {
  const performance = list.performance(eventId)
  if (!performance) return []
  const entries = [...list.entries].filter(([key]) => list.isEntryOf(key, performance))
  return exceptionsAmong(list, entries, list.orders, { isCalledOff: performance.isCancelled })
}

/** Newest first. A refund for a cancelled or postponed performance is not listed as an exception. */
export function exceptionsAmong(
  list: DoorList,
  entries: Iterable<[string, ListedEntry]>,
  orders: ReadonlyMap<string, ListedOrder>,
  { isCalledOff }: { isCalledOff: boolean },
): DoorException[] {
  const found: DoorException[] = []
  for (const [key, stored] of entries) {
    const [eventId, , orderId = '', ticketId] = keyspace.entry.parts(key) ?? []
    const { number, name, tickets } = orders.get(orderId) ?? {}
    const seats = tickets?.filter(one => one.eventId === eventId && one.ticketId === ticketId) ?? []
    const [seat] = seats
    const passages = passagesThatCount(stored.passages)
    const exceptions = exceptionsIn(passages)
    const first = arrivalIn(passages)
    const approval = seats.find(
      one => first && one.approval && Date.parse(first.at) <= Date.parse(one.approval.lastAt),
    )?.approval
    const since = seat?.gone === 'refunded' ? 'refunded-since' : (seat?.gone || approval) && 'exchanged-since'
    if (first && since && exceptions[0]?.passage !== first && !isCalledOff)
      exceptions.push({ passage: first, why: since, before: undefined })
    for (const { passage, why, before } of exceptions) {
      const { scanId, by, despite } = passage
      const stray = passage.number && [...orders.values()].find(order => order.number === passage.number)
      const isOverruled = despite !== undefined && despite !== 'ask'
      found.push({
        ...list.passed(passage),
        scanId,
        why,
        isOverruled,
        by,
        approval: passage === first ? approval : undefined,
        before: before && list.passed(before),
        orderId: stray ? stray.orderId : orderId,
        number: number ?? passage.number,
        name: stray ? stray.name : name,
        seat,
      })
    }
  }
  return found.sort((one, other) => other.at.localeCompare(one.at))
}
