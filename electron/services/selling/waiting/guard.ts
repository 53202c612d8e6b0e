import { Refusal, type TakenPlace } from '#shared/contract/refusals'
import { isSamePlace } from '#shared/orders/order-rules'
import type { PlaceSelection } from '#shared/selling/contract'
import { keyspace } from '../../../data/keyspace'
import { keptOf } from '../../../data/replica'
import type { Uses } from '../../../terminal/uses'
import { choose, type PlaceChoice } from '../places/choose'
import { takenAsShown } from '../places/conflicts'
import { isPictureWhole } from '../places/sold-out'
import { dueAt } from './due'
import { bypassAt, lineAt } from './line'

/**
 * Like `choose`, but excludes the places allocated to a waiting list. Adding an entry writes the ticket types, which
 * every hold and sale compares, so the transaction fails if the replica is missing an entry.
 */
export function chooseAfterWaiting(
  { replica: { state }, terminalId }: Uses<'replica' | 'terminalId'>,
  wanted: readonly PlaceSelection[],
  options: Parameters<typeof choose>[2],
): PlaceChoice {
  const { nowMs, own = [] } = options
  const guarded = [...new Set(wanted.map(({ eventId }) => eventId))].filter(
    eventId =>
      lineAt(state, eventId, nowMs).length > 0 && bypassAt(state, eventId, nowMs)?.terminalId !== terminalId,
  )
  if (guarded.length === 0) return choose(state, wanted, options)
  const due = guarded.flatMap(eventId => dueAt(state, eventId, nowMs)).flatMap(({ tickets }) => tickets)
  const choice = choose(state, wanted, { ...options, taken: [...options.taken, ...due] })
  const taken = choice.lines
    .flatMap(choice.needs)
    .filter(place => guarded.includes(place.eventId) && !own.some(one => isSamePlace(one, place)))
    .flatMap(({ eventId, areaId, slot, placeLabel, ends }): TakenPlace | TakenPlace[] => {
      const place = { eventId, areaId, slot, placeLabel, ...(ends && { ends }) }
      if (due.some(one => isSamePlace(one, place))) return { ...place, state: 'reservation' }
      // The place may have just been released. The transaction would then take it before it is offered to the waiting
      // list.
      return takenAsShown(state, place) ?? []
    })
  if (taken.length > 0) throw new Refusal('SEAT_TAKEN', { taken })
  return choice
}

/** The waiting-list guard relies on the replica, so let the replica catch up with any places that have just been released. */
export async function catchUpForWaiting(
  parts: Uses<'connection' | 'replica' | 'clock'>,
  wanted: readonly PlaceSelection[],
): Promise<void> {
  const entries = [...keptOf(parts.replica.state, keyspace.wish).values()]
  const awaited = wanted.filter(want =>
    entries.some(entry => entry.eventId === want.eventId && !entry.orderId),
  )
  if (awaited.length > 0) await isPictureWhole(parts, awaited)
}
