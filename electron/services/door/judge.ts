import type { DoorChoice, Verdict } from '#shared/door/contract'
import { type DoorResult, insideSince, noOrder, type Passage, type Way } from '#shared/door/entry'
import type { Comer } from './comers'
import type { DoorList } from './list'
import type { Performance } from './list/house'
import { keyOf, type OwnScans, type Scan } from './own-scans'

/** What is asked of a door, and how that door is set. */
export interface Wish extends Pick<DoorChoice, 'eventId' | 'door'> {
  scanId: string
  way: Way
  how: 'scan' | 'name' | 'sale' | 'program'
  by: string | undefined
  despite?: DoorResult | undefined
}

export interface Knowledge {
  list: DoorList
  own: OwnScans
}

export interface Judged {
  verdict: Verdict
  /** The entry that the verdict rests on. */
  key?: string
  /** What is recorded, if the person goes through. */
  scan?: Scan
}

/** Decides about one person by what the door knows now. Changes nothing. */
export function judge({ list, own }: Knowledge, wish: Wish, comer: Comer, isFresh: boolean): Judged {
  const { scanId, way, how, by, door } = wish
  const { orderId = noOrder, holds, ticket, isUnlisted } = comer
  const { number, name } = list.orders.get(orderId) ?? {}
  const about = { number, name, seat: ticket, isUnlisted }
  const admitting = list.admitting(wish.eventId)
  const performance = admitting.find(({ eventId }) => eventId === holds?.eventId)
  const entered = performance ?? admitting[0]
  if (!entered) return { verdict: { ...about, ...notForHere(list, comer), isFinal: true } }

  const { day, isValid: isItsDay } = list.dayOf(entered, ticket?.ticketType)
  const entry =
    performance && holds
      ? { ...holds, day, orderId }
      : { eventId: entered.eventId, day, orderId: noOrder, ticketId: scanId }
  const key = keyOf(entry)
  const passages = own.passagesOf(key)
  const through: Verdict = { ...about, result: way === 'in' ? 'admitted' : 'out' }
  if (passages.some(one => one.scanId === scanId)) return { verdict: through, key }

  const objection = performance
    ? objectionTo({ list, wish, comer, performance, passages, isItsDay, isFresh })
    : notForHere(list, comer)
  // The usher overrules what the screen said, and not something that has happened since.
  if (objection && (way === 'out' || objection.result !== wish.despite))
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
  }
  return { verdict: through, key, scan: { ...entry, passage } }
}

/** Why somebody has no ticket for this door. Nobody is sent on to a performance that would turn them away. */
function notForHere(list: DoorList, { holds, flaw }: Comer): Verdict {
  if (!holds) return { result: flaw ?? 'unreadable' }
  const performance = list.performance(holds.eventId)
  if (!performance) return { result: 'other-performance' }
  if (performance.isCancelled) return { result: 'cancelled', performance }
  return {
    result: flaw ?? (list.awaitsNewDate(performance) ? 'postponed' : 'other-performance'),
    performance,
  }
}

interface Case {
  list: DoorList
  wish: Wish
  comer: Comer
  performance: Performance
  passages: readonly Passage[]
  isItsDay: boolean
  isFresh: boolean
}

/** The gravest reason not to let somebody through who has a ticket for this performance. */
function objectionTo({
  list,
  wish,
  comer,
  performance,
  passages,
  isItsDay,
  isFresh,
}: Case): Verdict | undefined {
  const { ticket, flaw, doubt } = comer
  const since = insideSince(passages)
  if (performance.isCancelled) return { result: 'cancelled' }
  if (flaw) return { result: flaw }
  if (wish.way === 'out') {
    if (!performance.allowsReentry) return { result: 'no-reentry' }
    return since || !isFresh ? undefined : { result: 'not-in' }
  }
  if (since) {
    const used = list.passed(since)
    // The guest may have gone out at another door.
    return performance.allowsReentry && !isFresh
      ? { result: 'ask', doubt: 'left', used }
      : { result: 'already-in', used }
  }
  if (!isItsDay) return { result: 'other-day' }
  if (doubt) return { result: 'ask', doubt }
  if (wish.how === 'sale') return undefined
  // Somebody came in with the paper that this one replaces, and may sit there. A turnstile can ask nobody.
  const last = passages.at(-1)
  if (last?.way === 'in' && wish.how !== 'program')
    return { result: 'ask', doubt: 'old-paper', used: list.passed(last) }
  const asked = list.house.questions.find(({ priceType }) => priceType === ticket?.priceType)
  const question = passages.length === 0 ? asked?.question : undefined
  if (wish.door && ticket?.door && ticket.door !== wish.door) return { result: 'other-door', question }
  return question ? { result: 'ask', question } : undefined
}
