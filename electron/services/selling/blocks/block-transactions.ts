import type { Area, TicketType } from '#shared/events/event'
import type { Place, TicketLine } from '#shared/orders/order'
import { rangesOf, type SlotRange, slotsOf } from '#shared/selling/block'
import type { Compare, KeyValue } from '../../../cluster/etcd/model'
import { absent, get, put, remove, unchanged } from '../../../cluster/etcd/txn'
import {
  type Claim,
  claimKey,
  claimTextsOf,
  keyspace,
  lentKey,
  prefixEnd,
  type StoredBasket,
} from '../../../data/keyspace'
import type { RequiredPlace, Versioned } from '../../../data/replica'
import type { AdministrativeStep } from '../../../terminal/audit-log'

/*
 * Builds the transactions for blocks. A block has no separate owner, so creating one asserts that the claim is absent,
 * and changing or lifting one compares its `mod_revision`.
 *
 * etcd can check a key range for absence but not for presence. One step can therefore block or lift any number of places,
 * but the number it can change is limited by the number of compares.
 */

export type BlockClaim = Claim & { state: 'block' }
export type Guarded = Omit<AdministrativeStep, 'entry'>

/**
 * How many runs of slots can be compared, in addition to the sequences and areas. With this limit, 2,000 claims still fit
 * in two nesting levels.
 */
const comparedRuns = 90
/** The maximum number of areas that one step can affect. */
export const areasAtOnce = 10
/** How many claims are compared one by one in a transaction. */
export const comparedAtOnce = 100

const areaKey = (area: Area) => keyspace.area.key(area.eventId, area.areaId)

/**
 * Blocks available places. On failure, reads the areas, the places' claims and their rivals' claims, in that order.
 * @param step.seenAt the revision at which the caller saw that all the places were available, or 0
 */
export function blockStep(step: {
  eventId: string
  areas: readonly Versioned<Area>[]
  places: readonly { areaId: string; slot: number }[]
  rivals: readonly RequiredPlace[]
  seenAt: number
  block: BlockClaim
}): Guarded {
  const { eventId, areas, places, rivals, seenAt, block } = step
  const keys = places.map(place => claimKey({ eventId, ...place }))
  const text = keyspace.claim.encode(block)
  return {
    // An area that is being shrunk concurrently must not get a claim beyond its capacity.
    compare: [
      ...areas.map(area => unchanged(areaKey(area.value), area.modRevision)),
      ...nobodyHas(eventId, slotsOf(rangesOf([...places, ...rivals])), seenAt),
    ],
    success: keys.map(key => put(key, text)),
    failure: [...areas.map(area => get(areaKey(area.value))), ...[...keys, ...rivals.map(claimKey)].map(get)],
  }
}

/**
 * Asserts that none of `places` has a claim. If there are too many runs for one transaction, it checks each area from its
 * first place to its last instead: no claim in that range must have been written since `seenAt`, when the places were
 * available. That check is stricter, and just as safe.
 */
function nobodyHas(
  eventId: string,
  places: readonly { areaId: string; slot: number }[],
  seenAt: number,
): Compare[] {
  const runs = rangesOf(places)
  if (runs.length > comparedRuns) return unwrittenSince(eventId, places, seenAt)
  return runs.map(run =>
    run.first === run.last
      ? absent(claimKey({ eventId, areaId: run.areaId, slot: run.first }))
      : { ...keysOf(eventId, run), target: 'create', is: '=', revision: 0 },
  )
}

const keysOf = (eventId: string, { areaId, first, last }: SlotRange) => ({
  key: claimKey({ eventId, areaId, slot: first }),
  rangeEnd: `${claimKey({ eventId, areaId, slot: last })}\0`,
})

/**
 * Asserts that no claim on `places` was written after `seenAt`. If there are too many runs, the check widens to whole
 * areas, and then to the whole event.
 */
function unwrittenSince(
  eventId: string,
  places: readonly { areaId: string; slot: number }[],
  seenAt: number,
): Compare[] {
  const runs = rangesOf(slotsOf(rangesOf(places)))
  const spans = new Map<string, SlotRange>()
  for (const run of runs) spans.set(run.areaId, { ...run, first: spans.get(run.areaId)?.first ?? run.first })
  const fitting = [runs, [...spans.values()]].find(ranges => ranges.length <= comparedRuns)
  const key = keyspace.claim.prefix(eventId)
  const ranges = fitting?.map(range => keysOf(eventId, range)) ?? [{ key, rangeEnd: prefixEnd(key) }]
  return ranges.map(range => ({ ...range, target: 'mod', is: '<', revision: seenAt + 1 }))
}

type ReadBlock = Pick<KeyValue, 'key' | 'modRevision'>
const asRead = ({ key, modRevision }: ReadBlock) => unchanged(key, modRevision)

/**
 * Lifts an event's blocks, provided that they are unchanged since `seenAt`. A range compare misses deleted blocks, which
 * is harmless here. The first block is compared individually, so that only one of two concurrent steps is recorded.
 */
export function unblockStep(eventId: string, blocks: readonly ReadBlock[], seenAt: number): Guarded {
  const places = blocks.map(({ key }) => placeOfClaim(key))
  const compare =
    blocks.length <= comparedAtOnce
      ? blocks.map(asRead)
      : [...blocks.slice(0, 1).map(asRead), ...unwrittenSince(eventId, places, seenAt)]
  return { compare, success: blocks.map(({ key }) => remove(key)) }
}

/** Rewrites blocks, provided that they are unchanged since they were read. */
export function changeStep(blocks: readonly KeyValue[], change: (block: BlockClaim) => BlockClaim): Guarded {
  return {
    compare: blocks.map(asRead),
    success: blocks.map(kv =>
      put(kv.key, keyspace.claim.encode(change(keyspace.claim.edit(kv) as BlockClaim))),
    ),
  }
}

/**
 * Turns blocks into holds in a basket, opening it if `basketRevision` is 0. Uses the same compares as a hold, except that
 * each claim must still be the block that was read. Each block is recorded as lent. On failure, reads the basket, ticket
 * types, claims and rivals' claims, in that order.
 */
export function blocksIntoBasketStep(step: {
  basket: StoredBasket
  basketRevision: number
  added: readonly TicketLine[]
  blocks: readonly KeyValue[]
  rivals: readonly RequiredPlace[]
  ticketTypes: readonly Versioned<TicketType>[]
  /** Every ticket type that sells the places or their rivals. The types are written back, so that no hold misses this step. */
  sellers: readonly KeyValue[]
  leaseId: string
}): Guarded {
  const { basket, basketRevision, added, blocks, rivals, ticketTypes, sellers, leaseId } = step
  const { terminalId, basketId, sellerName } = basket
  const basketKey = keyspace.basket.key(terminalId, basketId)
  const typeKeys = ticketTypes.map(({ value }) => keyspace.ticketType.key(value.eventId, value.type))
  const claimText = claimTextsOf({ state: 'hold', terminalId, basketId, sellerName })
  return {
    compare: [
      unchanged(basketKey, basketRevision),
      ...ticketTypes.map(({ modRevision }, n) => unchanged(typeKeys[n] ?? '', modRevision)),
      ...[...blocks, ...sellers.filter(({ key }) => !typeKeys.includes(key))].map(asRead),
      ...rivals.map(rival => absent(claimKey(rival))),
    ],
    success: [
      ...added.map(line => put(claimKey(line), claimText(line), { leaseId })),
      ...blocks.map(kv =>
        put(lentKey(placeOfClaim(kv.key)), keyspace.lent.encode(keyspace.claim.edit(kv) as BlockClaim)),
      ),
      ...sellers.map(({ key, value }) => put(key, value)),
      put(basketKey, keyspace.basket.encode(basket), { leaseId }),
    ],
    failure: [
      get(basketKey),
      ...typeKeys.map(get),
      ...[...added, ...rivals].map(place => get(claimKey(place))),
    ],
  }
}

export const placeOfClaim = (key: string): Place => {
  const [eventId = '', areaId = '', slot] = keyspace.claim.parts(key) ?? []
  return { eventId, areaId, slot: Number(slot) }
}
