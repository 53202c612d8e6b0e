import { Refusal } from '#shared/contract/refusals'
import type { TicketLine } from '#shared/orders/order'
import { isSamePlace } from '#shared/orders/order-rules'
import { type ReplicaState, type RequiredPlace, rivalsOf } from '../../../data/replica'

/** The rivals of `wanted` that are among `places`. */
export function rivalsAmong(
  state: ReplicaState,
  wanted: readonly RequiredPlace[],
  places: readonly RequiredPlace[],
): RequiredPlace[] {
  return wanted
    .flatMap(place => rivalsOf(state, place))
    .filter(rival => places.some(place => isSamePlace(place, rival)))
}

/**
 * A compare cannot see a claim written by its own transaction, so a request for two rivals is refused before it is sent.
 * @param all every place that the requester would then hold
 * @throws Refusal `SEAT_TAKEN`
 */
export function requireNoRivals(
  state: ReplicaState,
  wanted: readonly RequiredPlace[],
  all: readonly RequiredPlace[],
  taken: 'hold' | 'block' = 'hold',
): void {
  const last = rivalsAmong(state, wanted, all).at(-1)
  if (last) throw new Refusal('SEAT_TAKEN', { taken: [{ ...last, state: taken }] })
}

/** Returns a line and its rivals. The same line always yields the same objects, so that alternatives can share them. */
export function neededFree(state: ReplicaState): (line: TicketLine) => readonly RequiredPlace[] {
  const known = new Map<TicketLine, RequiredPlace[]>()
  return line => {
    const places = known.get(line) ?? [line, ...rivalsOf(state, line)]
    known.set(line, places)
    return places
  }
}
