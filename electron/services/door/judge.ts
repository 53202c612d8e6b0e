import type { DoorChoice, DoorVerdict } from '#shared/door/contract'
import {
  type DoorResult,
  insideSince,
  isInsideOn,
  noOrder,
  type Passage,
  type PassageDirection,
} from '#shared/door/entry'
import type { ListedTicket } from '#shared/door/listed-order'
import { seatOf } from '#shared/halls/place-label'
import { tillElsewhere } from '#shared/orders/elsewhere'
import { strayTicketId } from '../orders'
import type { Comer } from './comers'
import type { DoorList } from './list'
import type { DoorPerformance } from './list/venue'
import { type DoorScan, keyOf, type OwnScans } from './own-scans'

/** A scan request, together with the door's settings. */
export interface ScanRequest extends Pick<DoorChoice, 'eventId' | 'door'> {
  scanId: string
  way: PassageDirection
  how: 'scan' | 'name' | 'sale' | 'program'
  by: string | undefined
  despite?: DoorResult | undefined
}

export interface Knowledge {
  list: DoorList
  own: OwnScans
}

export interface ScanDecision {
  verdict: DoorVerdict
  /** The entry that the verdict is based on. */
  key?: string
  /** The scan to record if the person goes through. */
  scan?: DoorScan
}

/** Computes the verdict for one person from the door's current data. Has no side effects. */
export function judge(
  { list, own }: Knowledge,
  request: ScanRequest,
  comer: Comer,
  isFresh: boolean,
): ScanDecision {
  const { scanId, way, how, by, door } = request
  const { orderId = noOrder, holds, ticket, isUnlisted, isWithdrawn } = comer
  const { number, name, wasNeverPaid } = list.orders.get(orderId) ?? {}
  const about: Omit<DoorVerdict, 'result'> = {
    number,
    name,
    seat: ticket,
    isUnlisted,
    isWithdrawn,
    ...(wasNeverPaid && comer.flaw === 'refunded' && !isWithdrawn && { isReleased: true }),
    ...(way === 'in' && isSoldAgain(list, comer) && { isSeatSoldAgain: true }),
  }
  const served = way === 'in' ? list.admitting(request.eventId) : list.hosting(request.eventId)
  const performance = served.find(({ eventId }) => eventId === holds?.eventId)
  const entered = performance ?? served[0]
  if (!entered) return { verdict: { ...about, ...notForHere(list, comer), isFinal: true } }

  const day = list.nightOf(entered, ticket?.ticketType)
  const ofTicket = performance && holds && { ...holds, day, orderId }
  const entry = (ofTicket && enteredUnknown({ list, own }, served, comer)) ??
    ofTicket ?? { eventId: entered.eventId, day, orderId: noOrder, ticketId: strayId(comer) ?? scanId }
  const key = keyOf(entry)
  const passages = own.passagesOf(key)
  const awaited = (way === 'in' && !comer.flaw ? (comer.companions ?? []) : []).filter(
    ({ ticketId }) => ofTicket && !insideSince(own.passagesOf(keyOf({ ...ofTicket, ticketId }))),
  )
  if (awaited.length > 0) about.companions = awaited.map(({ ticketId }) => ticketId)
  const isForGood = !performance || comer.flaw !== undefined || list.isOff(entered)
  const through: DoorVerdict =
    way === 'in'
      ? { ...about, result: 'admitted', isUnlisted: performance && isUnlisted }
      : { ...about, result: 'out', isForGood }
  if (passages.some(one => one.scanId === scanId)) return { verdict: through, key }

  const objectionTo = way === 'in' ? objectionToEntering : objectionToLeaving
  const isStrayLeaving = way === 'out' && isInsideOn(passages, false)
  const objection = performance
    ? objectionTo({ list, request, comer, performance, passages, isFresh })
    : isStrayLeaving
      ? undefined
      : notForHere(list, comer)
  // An override applies only to the objection shown on screen, not to one that has arisen since.
  if (objection && (way === 'out' || objection.result !== request.despite))
    return { verdict: { ...about, ...objection }, key }
  const at = new Date(Math.max(list.now(), ...passages.map(one => Date.parse(one.at) + 1))).toISOString()
  const passage = {
    scanId,
    way,
    at,
    terminalId: list.house.terminalId,
    door,
    by,
    how,
    despite: objection?.result,
    ...(!performance && number && { number }),
  }
  return {
    verdict: through,
    key,
    scan: { ...entry, passage, ...(!performance && { strayOf: comer.orderId }) },
  }
}

/** Standing places are interchangeable, so this applies only to seats. */
function isSoldAgain(list: DoorList, { ticket: given, orderId }: Comer): boolean {
  if (!given?.gone || !seatOf(given.placeLabel)) return false
  const isSame = ({ gone, eventId, papers }: ListedTicket) =>
    !gone && eventId === given.eventId && papers[0] === given.papers[0]
  return [...list.orders.values()].some(order => order.orderId !== orderId && order.tickets.some(isSame))
}

/** A ticket for another performance maps to the same entry on every scan, so that anyone admitted with it can be scanned out. */
export const strayId = ({ orderId = noOrder, holds, codeId }: Comer): string | undefined =>
  holds ? strayTicketId(orderId, holds) : codeId

/**
 * The entry for a barcode that was admitted by override before it was on the list. It counts as the ticket's entry,
 * unless the import has already moved it to the ticket.
 */
const enteredUnknown = ({ list, own }: Knowledge, served: readonly DoorPerformance[], { codeId }: Comer) =>
  served
    .flatMap(one =>
      codeId ? { eventId: one.eventId, day: list.nightOf(one), orderId: noOrder, ticketId: codeId } : [],
    )
    .find(entry => own.passagesOf(keyOf(entry)).length > 0)

/** Explains why a person's ticket is not valid at this door. Never redirects them to a performance that would turn them away. */
function notForHere(list: DoorList, { orderId = noOrder, holds, ticket, flaw }: Comer): DoorVerdict {
  if (!holds) return { result: flaw ?? 'unreadable' }
  const performance = list.performance(holds.eventId)
  // A reservation can still be paid for before its own performance.
  const bar = flaw === 'unpaid' ? undefined : flaw
  if (!performance) {
    const past = list.orders.get(orderId)?.soldFor?.find(date => date.eventId === holds.eventId)
    return {
      result: past?.isCancelled ? 'cancelled' : ((ticket && bar) ?? 'other-performance'),
      performance: past,
    }
  }
  if (performance.isCancelled) return { result: 'cancelled', performance }
  return {
    result: bar ?? (list.awaitsNewDate(performance) ? 'postponed' : 'other-performance'),
    performance,
  }
}

interface ScanContext {
  list: DoorList
  request: ScanRequest
  comer: Comer
  performance: DoorPerformance
  passages: readonly Passage[]
  isFresh: boolean
}

/** Anyone inside may leave, whatever has happened to their ticket. */
function objectionToLeaving({
  list,
  comer,
  performance,
  passages,
  isFresh,
}: ScanContext): DoorVerdict | undefined {
  const isValid = !comer.flaw && !list.isOff(performance)
  if (isValid && !performance.allowsReentry) return { result: 'no-reentry' }
  const order = list.orders.get(comer.orderId ?? noOrder)
  const cameUnscanned = order !== undefined && list.cameUnscanned(order, performance)
  if (isInsideOn(passages, cameUnscanned)) return undefined
  // The customer may have come in through another door.
  if (isValid && !isFresh) return undefined
  const last = passages.at(-1)
  return last ? { result: 'already-out', used: list.passed(last) } : { result: 'not-in' }
}

/** The most serious reason to refuse entry to someone who has a ticket for this performance. */
function objectionToEntering({
  list,
  request,
  comer,
  performance,
  passages,
  isFresh,
}: ScanContext): DoorVerdict | undefined {
  const { ticket, flaw, doubt } = comer
  const since = insideSince(passages)
  if (performance.isCancelled) return { result: 'cancelled' }
  if (flaw) return { result: flaw }
  if (since) {
    if (passages.at(-1)?.terminalId === tillElsewhere) return { result: 'ask', doubt: 'old-door' }
    const used = list.passed(since)
    // The customer may have left through another door.
    return performance.allowsReentry && !isFresh
      ? { result: 'ask', doubt: 'left', used }
      : { result: 'already-in', used }
  }
  if (!list.dayOf(performance, ticket?.ticketType).isValid) return { result: 'other-day' }
  if (doubt) return { result: 'ask', doubt }
  if (request.how === 'sale') return undefined
  // Someone was admitted with the ticket that this one replaces, and may be in the seat. At a turnstile, there is no
  // usher to ask.
  const last = passages.at(-1)
  if (last?.way === 'in' && request.how !== 'program')
    return { result: 'ask', doubt: 'old-paper', used: list.passed(last) }
  const asked = list.house.questions.find(({ priceType }) => priceType === ticket?.priceType)
  const question = passages.length === 0 ? asked?.question : undefined
  if (request.door && ticket?.door && ticket.door !== request.door) return { result: 'other-door', question }
  return question ? { result: 'ask', question } : undefined
}
