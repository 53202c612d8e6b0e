import { agencyOf } from '#shared/selling/block'
import { keyspace } from '../../data/keyspace'
import { keptOf, type ReplicaState } from '../../data/replica'
import { type HeldPlace, heldPlaces } from './held-places'

export interface AgencyAt {
  agency: string
  /** The remainder of the agency's quota. */
  held: HeldPlace[]
  isFinal: boolean
}

/**
 * The agencies that have, or had, a quota for a performance. If the event is not loaded, the places are omitted and only
 * agencies whose quota was handed out are listed.
 */
export function agenciesAt(state: ReplicaState, eventId: string): AgencyAt[] {
  const event = state.inventories.get(eventId)?.event?.value ?? {}
  const lists = [...keptOf(state, keyspace.agencyList).values()].filter(list => list.eventId === eventId)
  const places = state.inventories.get(eventId)?.unloaded ? [] : heldPlaces(state, eventId)
  const names = [
    ...lists.map(list => list.agency),
    ...places.flatMap(({ why }) => agencyOf(why, event) ?? []),
  ]
  return [...new Set(names)].map(agency => ({
    agency,
    held: places.filter(({ why }) => agencyOf(why, event) === agency),
    isFinal: lists.some(list => list.agency === agency && list.isFinal),
  }))
}
