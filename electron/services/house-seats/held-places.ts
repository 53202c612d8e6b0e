import { saleKeptFor } from '#shared/backups/kept-place'
import { type Event, salesEndMs } from '#shared/events/event'
import { isForAnybody } from '#shared/halls/seat-kind'
import { endOf, type HoldRule } from '#shared/house-seats/rules'
import type { Place } from '#shared/orders/order'
import type { BlockWhy } from '#shared/selling/block'
import { slotState } from '#shared/selling/occupancy'
import { claimKey } from '../../data/keyspace'
import { type EventInventory, holdRulesOf, placeAt, type ReplicaState, shownState } from '../../data/replica'

export type HeldPlace = { eventId: string; areaId: string; slot: number; why: BlockWhy }

/** The house seats, sorted by area and number. Excludes places kept for a lost sale or a move. */
export function heldPlaces({ inventories }: ReplicaState, eventId: string): HeldPlace[] {
  return [...(inventories.get(eventId)?.areas ?? [])].flatMap(([areaId, { claims }]) =>
    [...claims.blocks]
      .filter(([, why]) => why.kind !== 'withdrawn' && !saleKeptFor(why.reason))
      .sort(([a], [b]) => a - b)
      .map(([slot, why]) => ({ eventId, areaId, slot, why })),
  )
}

/** The `places` that are now due for release under their hold kind's rule. A block's own expiry time overrides the rule. */
export function dueAmong(
  state: ReplicaState,
  event: Event,
  places: readonly HeldPlace[],
  nowMs: number,
): HeldPlace[] {
  const inventory = state.inventories.get(event.eventId)
  if (!inventory || event.status !== 'on-sale' || salesEndMs(event) <= nowMs) return []
  const rules = holdRulesOf(state)
  let soldOut: Set<string> | undefined
  return places.filter(place => {
    if (place.why.releaseAt) return false
    const { atMs, whenSoldOut } = endOf(rules, place.why, event.start)
    if (atMs !== undefined && atMs <= nowMs) return true
    if (whenSoldOut === 'never') return false
    soldOut ??= soldOutParts(inventory)
    return partsOf(whenSoldOut, place.areaId, placeAt(state, inventory, place)?.zone).some(part =>
      soldOut?.has(part),
    )
  })
}

/** Whether a sold place would stay on hold if it were returned at `atMs`. */
export function wouldStayHeld(state: ReplicaState, place: Place, atMs: number): boolean {
  const why = state.lent.get(claimKey(place))?.value
  return why !== undefined && goingAmong(state, place.eventId, [{ ...place, why }], atMs).length === 0
}

/** Whether a till is about to put places at this performance on sale because their hold has expired. */
export function isHoldGoing(state: ReplicaState, eventId: string, nowMs: number): boolean {
  const returning = [...state.returning.values()].filter(place => place.eventId === eventId)
  return (
    returning.some(place => !wouldStayHeld(state, place, nowMs)) ||
    goingAmong(state, eventId, heldPlaces(state, eventId), nowMs).length > 0
  )
}

/** The `places` that are released automatically, without a manager. */
function goingAmong(state: ReplicaState, eventId: string, places: readonly HeldPlace[], atMs: number) {
  const event = state.inventories.get(eventId)?.event?.value
  if (!event) return places
  return [
    ...places.filter(({ why }) => why.releaseAt && Date.parse(why.releaseAt) <= atMs),
    ...dueAmong(state, event, places, atMs).filter(
      ({ why }) => endOf(holdRulesOf(state), why, event.start).goesByItself,
    ),
  ]
}

/** Whether a sold place, if returned at `atMs`, would be on hold and due for release by a manager. */
export function wouldBeDue(state: ReplicaState, place: Place, atMs: number): boolean {
  const why = state.lent.get(claimKey(place))?.value
  const event = state.inventories.get(place.eventId)?.event?.value
  if (!why || !event || !wouldStayHeld(state, place, atMs)) return false
  return dueAmong(state, event, [{ ...place, why }], atMs).length > 0
}

/** The parts that must be sold out for a rule to apply. A standing area is treated as its own price zone. */
function partsOf(rule: HoldRule['whenSoldOut'], areaId: string, zone: string | undefined): string[] {
  const section = `area ${areaId}`
  const price = zone === undefined ? section : `zone ${zone}`
  return { never: [], section: [section], price: [price], either: [section, price] }[rule]
}

/** A section or price zone is sold out if it has had a sale, and no ordinary place is available or merely in a basket. */
function soldOutParts({ areas }: EventInventory): Set<string> {
  const [selling, open] = [new Set<string>(), new Set<string>()]
  for (const [areaId, kept] of areas) {
    const [sold, left] = [new Set<string | undefined>(), new Set<string | undefined>()]
    const counts = kept.claims.counts
    if (!kept.section) {
      if (counts.sold + counts.reserved > 0) sold.add(undefined)
      if (counts.sold + counts.reserved + counts.blocked < (kept.area?.value.capacity ?? 0))
        left.add(undefined)
    }
    for (const { seats } of kept.section?.rows ?? [])
      for (const { slot, zone, kind } of seats) {
        if (!isForAnybody(kind)) continue
        const shown = shownState(kept, slot)
        if (shown === slotState.sold || shown === slotState.reserved) sold.add(zone)
        else if (shown === slotState.free || shown === slotState.held) left.add(zone)
      }
    for (const zone of sold) for (const part of partsOf('either', areaId, zone)) selling.add(part)
    for (const zone of left) for (const part of partsOf('either', areaId, zone)) open.add(part)
  }
  return new Set([...selling].filter(part => !open.has(part)))
}
