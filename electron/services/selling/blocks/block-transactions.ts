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
 * The transactions of blocks. A block owns itself: whoever makes one compares that the claim is absent, whoever
 * changes or frees one compares its `mod_revision`. etcd can compare absence over a range of keys, but not presence:
 * one step blocks or frees any number, and changes as many as it has compares for.
 */

export type BlockClaim = Claim & { state: 'block' }
export type Guarded = Omit<AdministrativeStep, 'entry'>

/** How many runs of slots are compared, beside the ledger and the areas. 2,000 claims then still fit in two levels. */
const comparedRuns = 90
/** How many areas one step may touch. */
export const areasAtOnce = 10
/** How many claims are compared one by one in a transaction. */
export const comparedAtOnce = 100

const areaKey = (area: Area) => keyspace.area.key(area.eventId, area.areaId)

/**
 * Blocks free places. Reads back when refused: areas, then the claims of the places and of their rivals, in this order.
 * @param step.seenAt the revision at which the caller saw all of them free, or 0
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
    // An area that is made smaller at the same moment must not get a claim past its end.
    compare: [
      ...areas.map(area => unchanged(areaKey(area.value), area.modRevision)),
      ...nobodyHas(eventId, slotsOf(rangesOf([...places, ...rivals])), seenAt),
    ],
    success: keys.map(key => put(key, text)),
    failure: [...areas.map(area => get(areaKey(area.value))), ...[...keys, ...rivals.map(claimKey)].map(get)],
  }
}

/**
 * Compares that none of `places` has a claim. If there are too many runs for one transaction, it compares instead that
 * no claim between an area's first and last place was written since `seenAt`, when the places were free. That is
 * stricter, and just as safe.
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

/** Compares that no claim on `places` was written after `seenAt`. Too many runs widen to areas, and those to the event. */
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
 * Frees blocks of one event that are as they were at `seenAt`. A compare over a range misses a block that was deleted,
 * which does no harm here. The first block is compared by itself, so that of two such steps only one is recorded.
 */
export function unblockStep(eventId: string, blocks: readonly ReadBlock[], seenAt: number): Guarded {
  const places = blocks.map(({ key }) => placeOfClaim(key))
  const compare =
    blocks.length <= comparedAtOnce
      ? blocks.map(asRead)
      : [...blocks.slice(0, 1).map(asRead), ...unwrittenSince(eventId, places, seenAt)]
  return { compare, success: blocks.map(({ key }) => remove(key)) }
}

/** Rewrites blocks that are as they were read. */
export function changeStep(blocks: readonly KeyValue[], change: (block: BlockClaim) => BlockClaim): Guarded {
  return {
    compare: blocks.map(asRead),
    success: blocks.map(kv => put(kv.key, keyspace.claim.encode(change(keyspace.claim.edit(kv) as BlockClaim)))),
  }
}

/**
 * Turns blocks into holds of a basket, opening it when `basketRevision` is 0: compares as a hold does, but each claim
 * is the block it was read as. Each block is kept as lent.
 * Reads back when refused: basket, ticket types, claims, rivals' claims, in this order.
 */
export function blocksIntoBasketStep(step: {
  basket: StoredBasket
  basketRevision: number
  added: readonly TicketLine[]
  blocks: readonly KeyValue[]
  rivals: readonly RequiredPlace[]
  ticketTypes: readonly Versioned<TicketType>[]
  /** Every ticket type that sells the places or their rivals. They are written again, so that no hold misses this step. */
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
