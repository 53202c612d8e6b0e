import { isDeepStrictEqual } from 'node:util'
import { Refusal } from '#shared/contract/refusals'
import type { EventMove } from '#shared/events/event'
import { obstacleOf } from '#shared/moves/obstacles'
import { type EventSeat, type Slot, slotKey, slotOf } from '#shared/moves/seating'
import { rangesOf, type SlotRange } from '#shared/selling/block'
import type { Compare, Op } from '../../cluster/etcd/model'
import { put, remove, unchanged } from '../../cluster/etcd/txn'
import { claimKey, keyspace, prefixEnd } from '../../data/keyspace'
import type { Actor, AdministrativeStep } from '../../terminal/audit-log'
import type { Uses } from '../../terminal/uses'
import { heldBack } from '../events'
import type { OrderRecord } from '../orders'
import { fitTogether, type MoveLimits, orderMoves, weightOf } from './order-steps'
import { ownerOf } from './reading'
import type { Survey } from './survey'

/** The maximum number of claim ranges compared in one transaction. */
const rangesAtMost = 16

/**
 * Asserts that no claim on these places was created or changed after `revision`. Other seats can still be sold
 * concurrently, unless they lie between places that had to be merged into one range. A range comparison does not detect
 * deleted claims, so a caller that moves a ticket must also compare its order.
 */
function noNewClaims(
  { eventId, revision }: { eventId: string; revision: number },
  seats: readonly Slot[],
  wholeAreas: readonly string[],
): Compare[] {
  const keyOf = (areaId: string, slot: number) => claimKey({ eventId, areaId, slot })
  const sorted = seats.toSorted((a, b) =>
    a.areaId === b.areaId ? a.slot - b.slot : a.areaId < b.areaId ? -1 : 1,
  )
  const runs = [...rangesOf(sorted), ...wholeAreas.map(areaId => ({ areaId, first: 0, last: 999_999 }))]
    .map(run => ({ ...run, from: keyOf(run.areaId, run.first), to: `${keyOf(run.areaId, run.last)}\0` }))
    .sort((a, b) => (a.from < b.from ? -1 : 1))
  const gapBefore = (n: number) => gapBetween(runs[n - 1], runs[n])
  const starts = new Set([...runs.keys()].sort((a, b) => gapBefore(b) - gapBefore(a)).slice(0, rangesAtMost))
  const ranges: { key: string; rangeEnd: string }[] = []
  for (const [n, { from, to }] of runs.entries()) {
    const last = ranges.at(-1)
    if (!last || starts.has(n)) ranges.push({ key: from, rangeEnd: to })
    else if (to > last.rangeEnd) last.rangeEnd = to
  }
  return ranges.map(range => ({ ...range, target: 'mod', is: '<', revision: revision + 1 }))
}

/** Ranges in different areas are treated as furthest apart. */
const gapBetween = (a: SlotRange | undefined, b: SlotRange | undefined) =>
  a && b && a.areaId === b.areaId ? b.first - a.last : 1_000_000

/** A customer moves from the seat `from` to the seat `to`. */
export interface NewSeat {
  from: Slot
  to: EventSeat
}

/**
 * The transaction that switches a performance to its new plan. It also moves the orders if they fit in the transaction.
 * Otherwise it reserves their new seats and leaves the move open.
 * @throws Refusal `NOT_MOVED` if the transaction is still too large; `UPDATE_NEEDED`
 */
export function moveStep(
  options: Uses<'clock' | 'terminalId' | 'replica'> & MoveLimits,
  by: Actor,
  move: { operationId: string; survey: Survey; orders: readonly OrderRecord[]; newSeats: readonly NewSeat[] },
): AdministrativeStep {
  const { operationId, survey, orders, newSeats } = move
  const { before, after, target, concerned, fateOf } = survey
  const event = keyspace.event.edit(before.kv)
  const { eventId } = event
  const seats = new Map(newSeats.map(({ from, to }) => [slotKey(from), to]))
  const moves = orderMoves(options, by, { eventId, to: after, newSeats: seats }, orders)
  const relabelled = concerned.filter(one => ownerOf(one) && fateOf(one) === 'relabelled')
  const newKeys = new Set(newSeats.map(({ to }) => claimKey({ eventId, ...slotOf(to) })))
  const venue = inventoryWrites(by, survey).filter(op => !('key' in op && newKeys.has(op.key)))

  const stepWith = (
    done: boolean,
    success: readonly Op[],
    compare: readonly Compare[],
  ): AdministrativeStep => {
    const { hallId, layoutId, version } = target.plan
    const stored: EventMove = {
      operationId,
      terminalId: options.terminalId,
      by: by.username,
      done,
      relabelling: done ? [] : [...new Set(relabelled.map(({ areaId }) => areaId))],
      hasGuests: moves.length > 0 || (event.move?.hasGuests ?? false),
    }
    const moved = keyspace.event.encode({ ...event, plan: { hallId, layoutId, version }, move: stored })
    const detail = {
      operationId,
      plan: target.kv.key,
      displaced: newSeats.length,
      relabelled: relabelled.length,
    }
    return {
      operationId,
      compare: [...asSurveyed(survey, newSeats), ...compare],
      success: [put(before.kv.key, moved), ...success],
      entry: { actor: by.username, subject: before.kv.key, action: 'event-moved', detail },
    }
  }

  const tooMany = () => new Refusal('NOT_MOVED', obstacleOf('too-many', newSeats.length + relabelled.length))
  if (!moves.every(one => one.staysWritable && fitTogether(options, [one]))) throw tooMany()
  if (fitTogether(options, moves, weightOf(venue))) {
    const compares = moves.map(({ compare }) => compare)
    return {
      ...stepWith(true, venue, compares),
      moreEntries: moves.map(({ entry }) => entry),
      recorded: record => moves.flatMap((one, n) => one.ops(record + 1 + n)),
    }
  }
  const success = [...venue, ...newSeats.map(seat => keep(by, eventId, seat))]
  if (!fitTogether(options, [], weightOf(success))) throw tooMany()
  return stepWith(false, success, [])
}

/** Uses a `withdrawn` block, which cashiers cannot lift in any release. */
function keep(by: Actor, eventId: string, { from, to }: NewSeat): Op {
  const block = { state: 'block', kind: 'withdrawn', reason: '', by: by.username } as const
  return put(
    claimKey({ eventId, ...slotOf(to) }),
    keyspace.claim.encode({ ...block, keptInsteadOf: { ...slotOf(from) } }),
  )
}

/**
 * Writes the areas and blocks. Every ticket type is rewritten so that holds based on the old plan fail. Concurrent blocks
 * check their area's revision instead. Removing a standing area also removes its ticket types.
 */
function inventoryWrites(by: Actor, { before, after, target, standing, lifted, held }: Survey): Op[] {
  const { eventId } = before.event
  const areaKey = (areaId: string) => keyspace.area.key(eventId, areaId)
  const isHeld = new Set(held.map(slotKey))
  return [
    ...[...before.areas.keys()].filter(areaId => !after.areas.has(areaId)).map(id => remove(areaKey(id))),
    ...[...after.areas.values()].map(area => put(areaKey(area.areaId), keyspace.area.encode(area))),
    ...before.ticketTypes.map(kv => {
      const { sells } = keyspace.ticketType.read(kv)
      return sells.by === 'area' && !after.areas.has(sells.areaId) ? remove(kv.key) : put(kv.key, kv.value)
    }),
    ...standing.ops,
    ...lifted.map(({ kv }) => remove(kv.key)),
    ...target.sections.flatMap(section =>
      heldBack(by, eventId, section, slot => !isHeld.has(slotKey({ areaId: section.areaId ?? '', slot }))),
    ),
  ]
}

/** Asserts that everything the survey relies on is unchanged: the event, its areas and ticket types, the plan and the claims. */
function asSurveyed(survey: Survey, newSeats: readonly NewSeat[]): Compare[] {
  const { before, after, target, fateOf, lifted, held } = survey
  const { revision, kv, event } = before
  const nothingNewUnder = (key: string): Compare => {
    return { key, rangeEnd: prefixEnd(key), target: 'mod', is: '<', revision: revision + 1 }
  }
  const changing = [...before.seating.seats()].filter(
    seat => fateOf(seat) !== 'stays' || !isDeepStrictEqual(seat.sameSpot, after.seating.at(seat)?.sameSpot),
  )
  const taken = [...held, ...newSeats.map(({ to }) => to)].flatMap(seat => [seat, ...seat.sameSpot])
  const standingAreas = [...before.areas.values()].flatMap(area => {
    const { kind, areaId } = area
    const isSame = isDeepStrictEqual(area, after.areas.get(areaId)) && fateOf({ areaId, slot: 0 }) === 'stays'
    return kind === 'general-admission' && !isSame ? [areaId] : []
  })
  return [
    unchanged(kv.key, kv.modRevision),
    unchanged(target.kv.key, target.kv.modRevision),
    nothingNewUnder(keyspace.area.prefix(event.eventId)),
    nothingNewUnder(keyspace.ticketType.prefix(event.eventId)),
    ...noNewClaims({ eventId: event.eventId, revision }, [...changing, ...lifted, ...taken], standingAreas),
  ]
}
