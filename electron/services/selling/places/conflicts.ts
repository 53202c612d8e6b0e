import { Refusal, type TakenPlace } from '#shared/contract/refusals'
import type { Place, TicketLine } from '#shared/orders/order'
import { isSamePlace } from '#shared/orders/order-rules'
import { slotState } from '#shared/selling/occupancy'
import type { KeyValue, OpResult } from '../../../cluster/etcd/model'
import { flattened } from '../../../cluster/etcd/txn'
import { claimKey, keyspace } from '../../../data/keyspace'
import { placeAt, type ReplicaState, type RequiredPlace, rivalsOf, stateOf } from '../../../data/replica'

/** The values that a failed transaction read back, one per key. */
export function readBack(results: readonly OpResult[]): (KeyValue | undefined)[] {
  return flattened(results).map(result => (result.op === 'get' ? result.kvs[0] : undefined))
}

/** Finds which of `lines` are taken. The failed transaction must have read back their claims in the same order. */
export function takenPlaces(
  lines: readonly RequiredPlace[],
  claims: readonly (KeyValue | undefined)[],
): TakenPlace[] {
  return lines.flatMap((line, n) => {
    const kv = claims[n]
    if (!kv) return []
    const { eventId, areaId, slot, placeLabel, ends } = line
    const decoded = keyspace.claim.decode(kv.value)
    const claim = decoded.ok ? decoded.value : undefined
    const who =
      claim?.state === 'block'
        ? claim.reason && { reason: claim.reason }
        : claim && { terminalId: claim.terminalId, sellerName: claim.sellerName }
    return [
      {
        eventId,
        areaId,
        slot,
        placeLabel,
        state: claim?.state ?? 'block',
        ...(who || {}),
        ...(ends && { ends }),
      },
    ]
  })
}

/**
 * The refusal for a hold that has ended. It lists the places that are still available in the replica.
 * @param why `gone` if the hold did not expire and it is unknown who ended it
 */
export function holdExpired(
  state: ReplicaState,
  lines: readonly TicketLine[],
  why: 'ran-out' | 'gone',
): Refusal {
  const stillFree: Place[] = []
  const gone: TakenPlace[] = []
  for (const line of lines) {
    const { eventId, areaId, slot, placeLabel } = line
    const place = { eventId, areaId, slot, placeLabel }
    const inventory = state.inventories.get(eventId)
    // A seat missing from the performance's new plan has no claim, but is not available.
    const taken =
      inventory && placeAt(state, inventory, place)
        ? takenAsShown(state, place)
        : { ...place, state: 'block' as const }
    if (taken) gone.push(taken)
    else stillFree.push({ eventId, areaId, slot })
  }
  return new Refusal('HOLD_EXPIRED', { why, stillFree, gone })
}

/**
 * Refuses places that were taken from a block, and their rivals. Such a place stays unavailable even after its claim is
 * gone. Checking the replica is safe, because taking a place from a block also writes the ticket types, which the caller
 * compares.
 * @param ownPlaces places that the caller already holds
 * @throws Refusal `SEAT_TAKEN`
 */
export function requireNotLent(
  state: ReplicaState,
  lines: readonly TicketLine[],
  ownPlaces: readonly Place[] = [],
): void {
  if (state.lent.size === 0) return
  const taken = lines
    .filter(line => !ownPlaces.some(place => isSamePlace(place, line)))
    .flatMap((line): RequiredPlace[] => [line, ...rivalsOf(state, line)])
    .filter(place => state.lent.has(claimKey(place)))
    .map(({ eventId, areaId, slot, placeLabel, ends }): TakenPlace => {
      const claims = state.inventories.get(eventId)?.areas.get(areaId)?.claims
      const shown = claims ? stateOf(claims, slot) : slotState.free
      const more = { terminalId: claims?.holders.get(slot), ends }
      return {
        eventId,
        areaId,
        slot,
        placeLabel,
        state: shown === slotState.free ? 'block' : shownState[shown],
        ...more,
      }
    })
  if (taken.length > 0) throw new Refusal('SEAT_TAKEN', { taken })
}

/** How a place is taken according to the replica; undefined if it is available. */
export function takenAsShown(state: ReplicaState, place: RequiredPlace): TakenPlace | undefined {
  const claims = state.inventories.get(place.eventId)?.areas.get(place.areaId)?.claims
  const shown = claims ? stateOf(claims, place.slot) : slotState.blocked
  if (shown === slotState.free) return undefined
  const held = claims?.holders.get(place.slot)
  return { ...place, state: shownState[shown], ...(held && { terminalId: held }) }
}

const shownState = { h: 'hold', r: 'reservation', s: 'sale', b: 'block' } as const
