import { isRefusal, Refusal } from '#shared/contract/refusals'
import type { Place } from '#shared/orders/order'
import type { PlaceSelection } from '#shared/selling/contract'
import type { Connection } from '../../../cluster/etcd/model'
import { claimKey, keyspace } from '../../../data/keyspace'
import { placeAt, type Replica } from '../../../data/replica'
import type { Clock } from '../../../platform/clock'
import type { Uses } from '../../../terminal/uses'

/** How long the replica gets to catch up with the cluster's count. */
const catchUpMs = 250

/**
 * Whether the replica's "sold out" can be trusted, meaning that the replica and the cluster have the same number of
 * claims for the events. If they differ, this resolves after the replica's next change or after a short wait.
 */
export async function isPictureWhole(
  { connection, replica, clock }: { connection: Connection; replica: Replica; clock: Clock },
  wanted: readonly PlaceSelection[],
): Promise<boolean> {
  const changed = nextChange(replica, clock)
  try {
    for (const eventId of new Set(wanted.map(want => want.eventId))) {
      const prefix = keyspace.claim.prefix(eventId)
      // Count the replica's claims first: they may change while the cluster is counting.
      const shown = claimsShown(replica, eventId)
      const { count } = await connection.range(prefix, `${prefix}~`, { countOnly: true })
      if (count === shown) continue
      await changed.happened
      return false
    }
    return true
  } finally {
    changed.stop()
  }
}

function claimsShown(replica: Replica, eventId: string): number {
  const areas = [...(replica.state.inventories.get(eventId)?.areas.values() ?? [])]
  const returning = [...replica.state.returning.values()].filter(place => place.eventId === eventId)
  return areas.reduce((sum, { claims: { counts } }) => {
    return sum + counts.held + counts.reserved + counts.sold + counts.blocked
  }, -returning.length)
}

function nextChange(replica: Replica, clock: Clock): { happened: Promise<void>; stop(): void } {
  let stop = () => {}
  const happened = new Promise<void>(resolve => {
    const stopListening = replica.onChange(() => resolve())
    const stopWaiting = clock.after(catchUpMs, resolve)
    stop = () => {
      stopListening()
      stopWaiting()
    }
  })
  return { happened, stop }
}

/** A predicate for places that match the sold-out request; undefined if the request has several kinds of ticket. */
export function placesWanted(
  { state }: Replica,
  wanted: readonly PlaceSelection[],
  { data: { wheelchairPlaces = false } }: Refusal<'SOLD_OUT'>,
): ((place: Place) => boolean) | undefined {
  const [first] = wanted
  const isOneKind = wanted.every(
    want => want.pick !== 'slot' && want.eventId === first?.eventId && want.ticketType === first.ticketType,
  )
  const inventory = first && isOneKind ? state.inventories.get(first.eventId) : undefined
  const sells = inventory?.ticketTypes.get(first?.ticketType ?? '')?.value.sells
  if (!first || !inventory || !sells) return undefined
  return place => {
    const found = place.eventId === first.eventId ? placeAt(state, inventory, place) : undefined
    // A place taken from a block returns to that block.
    if (!found || state.lent.has(claimKey(place))) return false
    if (sells.by === 'area') return place.areaId === sells.areaId
    const isForWheelchairs = found.kind === 'wheelchair'
    return (
      found.zone !== undefined && sells.zones.includes(found.zone) && isForWheelchairs === wheelchairPlaces
    )
  }
}

/** Extends a `SOLD_OUT` refusal with the number of suitable places in other tills' baskets. Other errors pass through. */
export function withOthersBaskets(
  { replica, terminalId }: Uses<'replica' | 'terminalId'>,
  wanted: readonly PlaceSelection[],
  error: unknown,
): unknown {
  if (!isRefusal(error, 'SOLD_OUT')) return error
  const isWanted = placesWanted(replica, wanted, error)
  const { eventId = '' } = wanted[0] ?? {}
  const inBaskets = [...(replica.state.inventories.get(eventId)?.areas ?? [])].flatMap(
    ([areaId, { claims }]) =>
      [...claims.holders].filter(
        ([slot, till]) => till !== terminalId && isWanted?.({ eventId, areaId, slot }),
      ),
  ).length
  return inBaskets > 0 ? new Refusal('SOLD_OUT', { ...error.data, inBaskets }) : error
}
