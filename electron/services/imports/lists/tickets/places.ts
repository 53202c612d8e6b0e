import type { ImportEntry } from '#shared/imports/entries'
import type { Order, Place } from '#shared/orders/order'
import { agencyOf } from '#shared/selling/block'
import { slotState } from '#shared/selling/occupancy'
import { allUnder } from '../../../../cluster/etcd/all-under'
import type { Compare, Op } from '../../../../cluster/etcd/model'
import { absent, put, remove, unchanged } from '../../../../cluster/etcd/txn'
import { type Claim, claimKey, claimsOf, keyspace, lentKey } from '../../../../data/keyspace'
import { placeAt, rivalsOf, shownState } from '../../../../data/replica'
import type { ListImportDependencies } from '../shelf'

const { claim, lent } = keyspace

/** The holder of a place: either an order or a named party. */
export type PlaceOccupant = { orderId: string } | { name: string; reason?: 'seat-held' | 'in-basket' }

export type ImportPlaces = ReturnType<typeof openPlaces>

/** Tracks who holds each place at the performances that an import touches, as if the import's orders were already written. */
export function openPlaces(
  { connection, replica }: ListImportDependencies,
  sellerOf: (orderId: string) => string | undefined,
) {
  const loaded = new Set<string>()
  /** The raw claims in the cluster, and the blocks that sold places revert to. */
  const [stored, blocksBehind] = [new Map<string, string>(), new Map<string, string>()]
  /** The orders that have taken places since the claims were read. An empty string releases a place. */
  const planned = new Map<string, string>()
  /** Where the search for an available place resumes. */
  const reached = new Map<string, number>()

  /** An unreadable claim still occupies its place. */
  function read(text: string | undefined): Claim | undefined {
    const decoded = text === undefined ? undefined : claim.decode(text)
    return (
      decoded &&
      (decoded.ok ? decoded.value : { v: 1, state: 'block', kind: 'withdrawn', reason: '', by: '?' })
    )
  }
  function claimAt(place: Place): Claim | { state: 'planned'; orderId: string } | undefined {
    const key = claimKey(place)
    const [orderId, now] = [planned.get(key), read(stored.get(key))]
    if (orderId) return { state: 'planned', orderId }
    return orderId === undefined || now?.state === 'block' ? now : read(blocksBehind.get(key))
  }
  const inventoryOf = (eventId: string) => replica.state.inventories.get(eventId)
  const agencyAt = (place: Place, claim = claimAt(place)) =>
    claim?.state === 'block' ? agencyOf(claim, inventoryOf(place.eventId)?.event?.value ?? {}) : undefined
  const rivals = (place: Place) => rivalsOf(replica.state, { ...place, placeLabel: '' })

  /** A sold ticket overrides a house hold, but not another agency's quota. */
  function holderOf(place: Place, agency: string | undefined): PlaceOccupant | undefined {
    for (const own of [place, ...rivals(place)]) {
      const found = claimAt(own)
      if (found?.state === 'hold') return { name: found.sellerName, reason: 'in-basket' }
      if (found && found.state !== 'block') return { orderId: found.orderId }
      if (!found) continue
      const other = agencyAt(own, found)
      if (other && other !== agency) return { name: other, reason: 'seat-held' }
      if (found.kind === 'withdrawn' || found.lostSale || found.keptInsteadOf) return { name: found.reason }
    }
    return undefined
  }

  /**
   * Picks a place from the agency's quota, or else any available place. If no area is given, picks an ordinary seat.
   * `among` restricts the slots, and `needs` restricts the kind of place.
   */
  function pick(
    eventId: string,
    wanted: string | undefined,
    agency: string | undefined,
    { among, needs }: Pick<ImportEntry<'tickets'>['tickets'][number], 'among' | 'needs'> = {},
  ): Place | undefined {
    const inventory = inventoryOf(eventId)
    const next = (name: string, end: number, fits: (slot: number) => boolean) => {
      let slot = reached.get(name) ?? 0
      while (slot < end && !fits(slot)) slot++
      reached.set(name, slot)
      return slot < end ? slot : undefined
    }
    // In a preview, a performance that the import would create has unlimited room.
    if (!inventory) {
      const place = { eventId, areaId: wanted ?? 'any' }
      return { ...place, slot: next(eventId, Infinity, slot => !claimAt({ ...place, slot })) ?? 0 }
    }
    const areas = [...inventory.areas].filter(([areaId, { area }]) =>
      wanted ? areaId === wanted : area?.value.kind === 'seated',
    )
    for (const from of new Set([agency, undefined]))
      for (const [areaId, kept] of areas) {
        const slot = next(
          `${eventId} ${areaId} ${from} ${among?.[0]} ${needs}`,
          kept.area?.value.capacity ?? 0,
          at => {
            if (among && !among.includes(at)) return false
            const [place, found] = [
              { eventId, areaId, slot: at },
              placeAt(replica.state, inventory, { areaId, slot: at }),
            ]
            if (!found || holderOf(place, agency)) return false
            if (from) return agencyAt(place) === from
            const isFree = planned.has(claimKey(place)) || shownState(kept, at) === slotState.free
            return isFree && !claimAt(place) && (found.kind ?? 'seat') === (needs ?? 'seat')
          },
        )
        if (slot !== undefined) return { eventId, areaId, slot }
      }
    return undefined
  }

  /** If `place` is in an agency's quota, finds a standing place in the same area that the agency has sold beyond its quota. */
  function soldBeyond(place: Place, isLeaving: (key: string) => boolean): Place | undefined {
    const area = inventoryOf(place.eventId)?.areas.get(place.areaId)?.area?.value
    const agency = agencyAt(place, read(blocksBehind.get(claimKey(place))))
    if (!agency || !area || area.kind === 'seated') return undefined
    for (let slot = 0; slot < area.capacity; slot++) {
      const key = claimKey({ ...place, slot })
      const own = blocksBehind.has(key) || isLeaving(key) ? undefined : read(stored.get(key))
      if (own?.state === 'sale' && sellerOf(own.orderId) === agency) return { ...place, slot }
    }
    return undefined
  }

  /**
   * Writes the claims that differ between two states of an order. A place that was blocked before the order took it is
   * blocked again on release.
   */
  function moved(before: Order | undefined, after: Order | undefined): { ops: Op[]; guards: Compare[] } {
    const [had, has] = [before, after].map(order => (order ? claimsOf(order) : new Map<string, string>()))
    const [ops, guards]: [Op[], Compare[]] = [[], []]
    /** Records that a place reverts to the given block when it is released. `value` is its current claim. */
    function lend(place: Place, value: string, text: string) {
      const [key, block] = [claimKey(place), read(text)]
      guards.push({ key, target: 'value', is: '=', value })
      if (block?.state === 'block') ops.push(put(lentKey(place), lent.encode(block)))
      blocksBehind.set(key, text)
    }
    for (const line of before?.lines ?? []) {
      const key = claimKey(line)
      if (has?.has(key)) continue
      const block = blocksBehind.get(key)
      // The venue gets its standing places back first, so the agency's over-quota ticket now moves into its quota.
      const heir = soldBeyond(line, key => Boolean(had?.has(key) && !has?.has(key)))
      const kept = heir ? undefined : block
      ops.push(kept ? put(key, kept) : remove(key), ...(block ? [remove(lentKey(line))] : []))
      blocksBehind.delete(key)
      if (kept) stored.set(key, kept)
      else stored.delete(key)
      if (heir && block) lend(heir, stored.get(claimKey(heir)) ?? '', block)
    }
    for (const line of after?.lines ?? []) {
      const key = claimKey(line)
      const [text = '', was] = [has?.get(key), stored.get(key)]
      if (text !== had?.get(key)) ops.push(put(key, text))
      stored.set(key, text)
      if (had?.has(key)) continue
      if (was && read(was)?.state === 'block') lend(line, was, was)
      else guards.push(absent(key))
      for (const rival of rivals(line).map(claimKey)) {
        const value = stored.get(rival)
        guards.push(value ? { key: rival, target: 'value', is: '=', value } : absent(rival))
      }
      const inventory = inventoryOf(line.eventId)
      guards.push(
        unchanged(keyspace.event.key(line.eventId), inventory?.event?.modRevision ?? 0),
        unchanged(
          keyspace.area.key(line.eventId, line.areaId),
          inventory?.areas.get(line.areaId)?.area?.modRevision ?? 0,
        ),
      )
    }
    return { ops, guards: [...new Map(guards.map(guard => [guard.key, guard])).values()] }
  }

  return {
    holderOf,
    /** Whether the place is in the agency's quota, or was in it until one of the agency's tickets took the place. */
    isInQuota: (place: Place, agency: string) =>
      [stored, blocksBehind].some(texts => agencyAt(place, read(texts.get(claimKey(place)))) === agency),
    /** The description of the house hold on a place, if there is one. */
    holdOn(place: Place): string | undefined {
      const own = read(stored.get(claimKey(place)))
      return own?.state === 'block' && !agencyAt(place, own)
        ? [own.holder, own.reason].filter(Boolean).join(': ')
        : undefined
    },
    pick,
    moved,
    /** Assigns a place to an order, or releases it. */
    plan(place: Place, orderId = ''): void {
      planned.set(claimKey(place), orderId)
      if (!orderId) reached.clear()
    },
    async load(eventId: string): Promise<void> {
      if (loaded.has(eventId)) return
      loaded.add(eventId)
      await replica.open([eventId])
      for (const { key, value } of await allUnder(connection, claim.prefix(eventId))) stored.set(key, value)
      for (const kv of await allUnder(connection, lent.prefix(eventId))) {
        const { since: _ofItsKind, ...block } = lent.read(kv)
        blocksBehind.set(claim.prefix() + kv.key.slice(lent.prefix().length), claim.encode(block))
      }
    },
  }
}
