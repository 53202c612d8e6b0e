import type { ImportEntry } from '#shared/imports/entries'
import type { ImportOutcome } from '#shared/imports/fates'
import { isOfParty } from '#shared/orders/elsewhere'
import type { OldTicket } from '#shared/orders/old-ticket'
import { ticketsMinor } from '#shared/orders/order'
import { isSamePlace, keptLines } from '#shared/orders/order-rules'
import { stateOf } from '#shared/orders/order-states'
import type { KnownOrder } from './orders'

type TicketToMatch = ImportEntry<'tickets'>['tickets'][number]

export interface TicketMatch {
  order: KnownOrder
  old: OldTicket
}

/**
 * Finds the ticket in these orders that a file refers to: by barcode, or failing that by seat. Tickets with neither are
 * matched by count.
 * @param isWhole whether the file has the whole order, in which case a barcode may have moved from another performance
 * @param isMatched whether an earlier row matched the ticket
 * @param isListed whether a barcode is still valid, because a row has it or the file only adds tickets
 * @param isForOtherRow whether the ticket has a different price name, which another row of the order uses
 * @param number the order number in the file. The venue's own export uses the local order number
 */
export function matchOf(
  orders: readonly KnownOrder[],
  eventId: string,
  { code, areaId, slot, priceMinor, partyCode = code }: TicketToMatch,
  {
    isCancelled,
    reversal,
    isWhole,
    isMatched,
    isListed,
    isForOtherRow,
    number,
  }: {
    number: string | undefined
    isForOtherRow(old: OldTicket): boolean
    isListed(code: string): boolean
    isCancelled: boolean
    reversal: string | undefined
    isWhole: boolean
    isMatched(old: OldTicket): boolean
  },
): TicketMatch | undefined {
  const mayHaveMoved = isWhole && !isCancelled
  const left = orders.flatMap(order =>
    order.elsewhere.tickets.flatMap(old => (isMatched(old) ? [] : { order, old })),
  )
  const isUsed = ({ cancelled }: OldTicket) =>
    reversal && cancelled?.reversal && cancelled.reversal !== reversal
  // A cancelled row matches tickets in this order: already cancelled by a row, same price, refunded by the venue, no
  // barcode. A valid row matches a refunded ticket only as a last resort.
  const rankOf = ({ order, old }: TicketMatch) =>
    (isWhole && !reversal && old.cancelled?.wasLeftOut
      ? 16
      : 8 * Number(Boolean(old.isCancelled) !== isCancelled)) +
    4 * Number(old.priceMinor !== priceMinor) +
    2 * Number(wasRefunded({ order, old }) !== isCancelled) +
    Number(isCancelled && old.code !== undefined)
  const isCounted = slot === undefined && !partyCode
  const all = left
    .filter(({ old }) => old.eventId === eventId && !isUsed(old))
    .filter(({ old }) => !(isCounted && isForOtherRow(old)))
    .sort((a, b) => rankOf(a) - rankOf(b))
  /** A party's shared barcode does not identify which of its tickets is cancelled. */
  const isOwnCode = (old: OldTicket) => code && old.code === code && !(isCancelled && old.isCodeShared)
  /** The venue's export has no barcode for a reprinted ticket. */
  const isExportedBare = (match: TicketMatch) => match.order.number === number && isReprinted(match)
  const hasPassedItOn = (match: TicketMatch) =>
    match.old.isCodeShared &&
    (isExportedBare(match) || (slot === undefined ? wasRefunded(match) : !isStillThere(match)))
  const hasOtherCode = (old: OldTicket) => Boolean(code && old.code && old.code !== code)
  /** If an unseated ticket's barcode is no longer in the file, the ticket has been given a new barcode. */
  const hasLostCode = (old: OldTicket) =>
    !old.isCancelled && (areaId ?? old.areaId) === old.areaId && old.code && !isListed(old.code)
  const isKnownParty = all.some(({ old }) => old.code === partyCode)
  /** Tickets without a seat are distinguished by their party's barcode, as long as the file contains it. */
  const isOfOtherParty = ({ code: own, partyCode: had = own }: OldTicket) =>
    slot === undefined &&
    had &&
    had !== partyCode &&
    (partyCode ?? !isCancelled) &&
    (isListed(had) || (isCancelled && isKnownParty))
  const isThere = (old: OldTicket) =>
    slot === undefined
      ? (areaId ?? old.areaId) === old.areaId && !hasOtherCode(old)
      : old.areaId === areaId && old.slot === slot && !(isCancelled && hasOtherCode(old))
  const hasMoved = ({ old }: TicketMatch) =>
    mayHaveMoved && code && old.code === code && !old.season && !old.isCancelled && old.eventId !== eventId
  const isOfItsParty = (old: OldTicket) =>
    !isCancelled && !old.isCancelled && partyCode && old.partyCode === partyCode
  return (
    all.find(({ old }) => old.isSplitOff && slot !== undefined && isThere(old)) ??
    all.find(match => isOwnCode(match.old) && !hasPassedItOn(match)) ??
    left.find(hasMoved) ??
    all.find(
      match =>
        isCounted && isThere(match.old) && isExportedBare(match) && match.old.priceMinor === priceMinor,
    ) ??
    all.find(({ old }) => mayHaveMoved && code && slot === undefined && hasLostCode(old)) ??
    all.find(match => isThere(match.old) && isOfItsParty(match.old) && !isExportedBare(match)) ??
    all.find(({ old }) => isThere(old) && !isOfOtherParty(old)) ??
    all.find(({ old }) => code && old.code === code)
  )
}

/** If a row's barcode has moved from another performance, the row's other tickets that have no barcode have moved too. */
export function withCompanions(
  matches: readonly (TicketMatch | undefined)[],
  eventId: string,
  isMatched: (old: OldTicket) => boolean,
): (TicketMatch | undefined)[] {
  const moved = matches.find(match => match && match.old.eventId !== eventId)
  if (!moved) return [...matches]
  const { order } = moved
  const left = order.elsewhere.tickets
    .filter(old => old.eventId === moved.old.eventId && !old.code && !old.isCancelled && !isMatched(old))
    .map(old => ({ order, old }))
  return matches.map(match => match ?? left.shift())
}

/**
 * The tickets in these orders that have no barcode and whose seats are not in any of their order's rows. These tickets
 * are given a row's new seats.
 * @param listed the tickets in the order's rows for this performance
 */
export function leftBehind(
  orders: readonly KnownOrder[],
  eventId: string,
  listed: readonly TicketToMatch[],
  isMatched: (old: OldTicket) => boolean,
): TicketMatch[] {
  const isLeft = (old: OldTicket) =>
    old.eventId === eventId &&
    !old.code &&
    !old.isCancelled &&
    !isMatched(old) &&
    listed.every(match => movesAway(match, old))
  return orders.flatMap(order => order.elsewhere.tickets.filter(isLeft).map(old => ({ order, old })))
}

/** An order that was not imported is the venue's own, and its rows come from the venue's export. */
export const isImported = ({ isOpen, held }: KnownOrder) => isOpen || held !== undefined

/** Whether a ticket still has the place that it was imported with. */
export const isStillThere = ({ order: { held, isOpen }, old }: TicketMatch): boolean =>
  isOpen ||
  !held ||
  old.isSplitOff === true ||
  (stateOf(held.value).keepsPlacesAs !== 'none' && keptLines(held.value).some(line => isSamePlace(line, old)))

const isReprinted = ({ order, old }: TicketMatch) =>
  order.held?.value.lines.some(line => isSamePlace(line, old) && (line.issue ?? 1) > 1)

/** A ticket that was exchanged here is treated as refunded only once its order has no tickets left. */
export function wasRefunded(match: TicketMatch): boolean {
  const order = match.order.held?.value
  if (!order || isStillThere(match)) return false
  return (
    keptLines(order).length === 0 ||
    order.refunds.some(({ lines }) => lines.some(line => isSamePlace(line, match.old)))
  )
}

/** Whether an order's deposit would exceed its total without these tickets. */
export const losesDeposit = (matches: readonly TicketMatch[]): boolean =>
  matches.some(({ order: { isPaid, depositMinor = 0, elsewhere } }) => {
    const left = elsewhere.tickets.filter(
      ticket => !ticket.isCancelled && matches.every(({ old }) => old !== ticket),
    )
    return !isPaid && depositMinor > ticketsMinor(left)
  })

/** Whether the venue has refunded a ticket from its own funds. */
export function wasPaidBackHere(match: TicketMatch): boolean {
  const { refunds = [] } = match.order.held?.value ?? {}
  const own = refunds.filter(({ lines }) => lines.some(line => isSamePlace(line, match.old)))
  // If a ticket was exchanged first, no refund refers to it.
  return (
    wasRefunded(match) &&
    (own.length > 0 ? own : refunds).some(
      ({ method, status, amountMinor, lines }) =>
        method !== 'agency' && status !== 'due' && amountMinor > 0 && lines.length > 0,
    )
  )
}

/** The outcome for a cancelled row whose tickets the venue no longer has. */
export function fateOfGone(all: readonly TicketMatch[]): ImportOutcome {
  const matches = all.filter(match => !match.old.isCancelled)
  if (matches.some(wasPaidBackHere)) return 'refunded-twice'
  const isDue = (match: TicketMatch) =>
    wasRefunded(match) && match.order.held?.value.refunds.some(refund => refund.status === 'due')
  if (matches.some(isDue)) return 'still-due'
  const isRefundedInPart = ({ order: { held }, old }: TicketMatch) =>
    held?.value.refunds.some(
      ({ method, lines, amountMinor }) =>
        method === 'agency' &&
        lines.some(line => isSamePlace(line, old)) &&
        amountMinor <
          ticketsMinor(
            held.value.elsewhere?.tickets.filter(
              ticket => !ticket.isCancelled && lines.some(line => isSamePlace(line, ticket)),
            ) ?? [],
          ),
    )
  return matches.some(isRefundedInPart) ? 'owes-rest' : 'void'
}

/** Passes the barcode of a party's cancelled ticket to one of its remaining tickets. */
export function passCodesOn(tickets: OldTicket[], matched: WeakSet<OldTicket>): void {
  for (const gone of tickets.filter(ticket => ticket.isCancelled && ticket.isCodeShared)) {
    const heir = tickets.find(ticket => !ticket.isCancelled && isOfParty(ticket, gone))
    if (!heir) continue
    const { code, formerCodes } = gone
    const next = { ...heir, code, formerCodes, partyCode: undefined, isCodeShared: true }
    tickets[tickets.indexOf(heir)] = next
    if (matched.has(heir)) matched.add(next)
    Object.assign(gone, { code: undefined, formerCodes: undefined, isCodeShared: undefined })
  }
}

const formerCodesAtMost = 5

/** A ticket's barcodes after applying the file's. Replaced barcodes are kept so that a door can report them as replaced. */
export function codesAfter(
  old: OldTicket | undefined,
  said: Pick<TicketToMatch, 'code' | 'partyCode'>,
): Pick<OldTicket, 'code' | 'partyCode' | 'formerCodes'> {
  const { code, partyCode } = (said.code ?? said.partyCode) ? said : (old ?? {})
  const former = [old?.formerCodes ?? [], old?.code ?? []]
    .flat()
    .filter(candidate => candidate !== (code ?? partyCode))
  return { code, partyCode, formerCodes: former.length > 0 ? former.slice(-formerCodesAtMost) : undefined }
}

/** The venue's own export may append the seller to a price name. */
const isOtherName = (said: string | undefined, had: string | undefined) =>
  said !== undefined && had !== undefined && said !== had && !said.startsWith(`${had} (`)

/** Whether a file gives a ticket a different seat or area. */
export const movesAway = (ticket: TicketToMatch | undefined, old: OldTicket): boolean =>
  (ticket?.areaId ?? old.areaId) !== old.areaId || (ticket?.slot ?? old.slot) !== old.slot

/** Whether a file's ticket is new to the venue, reinstated, moved or scanned, or has a different price or barcode. */
export function saysOtherwise(
  ticket: TicketToMatch,
  eventId: string,
  match: TicketMatch | undefined,
): boolean {
  if (!match) return true
  const { order, old } = match
  const { code, partyCode, priceMinor, priceName, wasScanned } = ticket
  const hasMoved = old.eventId !== eventId || movesAway(ticket, old)
  const hasOtherPrice =
    isImported(order) && (priceMinor !== old.priceMinor || isOtherName(priceName, old.priceName))
  // The venue's own export lists a party's barcode on the ticket that inherited it.
  const isPassedOn = order.elsewhere.tickets.some(
    ticket =>
      ticket.isCodeShared && ticket.code === code && (!order.isOpen || isReprinted({ order, old: ticket })),
  )
  const hasOtherCode = code
    ? code !== old.code && !old.isSplitOff && !isPassedOn
    : partyCode && partyCode !== (old.partyCode ?? old.code) && !old.isSplitOff
  return Boolean(
    old.isCancelled ||
      hasMoved ||
      hasOtherPrice ||
      hasOtherCode ||
      (wasScanned && !old.wasScanned && order.isOpen),
  )
}

/** A later list should still contain a ticket if the ticket is valid (even if moved) or its agency still owes money for it. */
export const isStillCounted = (match: TicketMatch): boolean =>
  !wasRefunded(match) || (match.order.elsewhere.agency !== undefined && wasPaidBackHere(match))
