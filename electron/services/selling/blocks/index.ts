import type { ActionName } from '#shared/contract/actions'
import { Refusal } from '#shared/contract/refusals'
import type { Service } from '#shared/contract/service'
import { coded } from '#shared/languages/coded'
import type { Place } from '#shared/orders/order'
import { blockedAtOnce, rangesOf, type SlotRange, slotCount, slotsOf } from '#shared/selling/block'
import { slotState } from '#shared/selling/occupancy'
import type { KeyValue } from '../../../cluster/model'
import { claimKey, keyspace } from '../../../keyspace'
import { placeAt, rivalsOf, stateOf } from '../../../replica'
import type { Entry } from '../../../terminal/book'
import type { Uses } from '../../../terminal/uses'
import { blockIn, isLiftable, readClaims } from '../places/claim-reads'
import { readBack, takenPlaces } from '../places/conflicts'
import { requireNoRivals } from '../places/rivals'
import {
  areasAtOnce,
  type Block,
  blockStep,
  changeStep,
  comparedAtOnce,
  type Guarded,
  placeOfClaim,
  unblockStep,
} from './block-transactions'

interface BlockStep {
  operationId: string
  eventId: string
  ranges: readonly SlotRange[]
}

/** A block that frees itself, as the replica shows it. */
export interface DueBlock {
  key: string
  modRevision: number
  releaseAt: string
}

/**
 * Keeping places from sale. A step sent again with its `operationId` is the same step.
 * Places are blocked all at once, and changed or freed in parts of a hundred, each part whole.
 */
export interface Blocks extends Service<'blocks', 'block' | 'change' | 'unblock'> {
  /**
   * Frees up to a hundred expired blocks of an event, if all are unchanged.
   * @returns how many were freed
   */
  releaseDue(due: readonly DueBlock[]): Promise<number>
}

/** How often a step is tried when somebody else was faster. */
const tries = 8

type BlocksOptions = Uses<'connection' | 'replica' | 'terminalId' | 'clock' | 'book'>

export function createBlocks(options: BlocksOptions): Blocks {
  const { replica, terminalId, clock, book } = options

  const requireAhead = (instant: string | null | undefined) => {
    if (instant && Date.parse(instant) <= clock.now()) throw new Refusal('IN_THE_PAST', {})
  }

  return {
    async block(by, { operationId, eventId, ranges, kind, reason, releaseAt }) {
      requireAhead(releaseAt)
      await book.settled()
      for (let attempt = 1; attempt <= tries; attempt++) {
        const { places, rivals, areas, seenAt } = findPlaces(options, eventId, ranges)
        const until = releaseAt ? { releaseAt } : {}
        const block: Block = { state: 'block', kind, reason, by: by.username, ...until, operationId }
        const guarded = blockStep({ eventId, areas, places, rivals, seenAt, block })
        const detail = { operationId, kind, reason, ...until }
        const result = await book.administer({
          ...guarded,
          entry: entry(by.username, 'blocked', eventId, places, detail),
        })
        if (result.succeeded) return { count: places.length }
        const claims = readBack(result.results).slice(areas.length)
        // An earlier copy of this very step may have done it.
        if (claims.some(kv => kv && blockIn(kv)?.operationId === operationId)) return { count: places.length }
        const taken = takenPlaces([...places, ...rivals], claims)
        if (taken.length > 0) throw new Refusal('SEAT_TAKEN', { taken })
        await replica.reached(result.revision)
      }
      throw new Refusal('EDITED_MEANWHILE', { what: eventId })
    },

    change(by, { kind, reason, releaseAt, ...step }) {
      requireAhead(releaseAt)
      const changes = { ...(kind && { kind }), ...(reason !== undefined && { reason }) }
      return inParts(options, step, {
        wasDone: async (partId, blocks, others) =>
          others.length === 0 && blocks.every(kv => blockIn(kv)?.operationId === partId),
        guarded: (partId, blocks) =>
          changeStep(blocks, ({ releaseAt: before, ...block }) => {
            const until = releaseAt === undefined ? before : releaseAt
            return { ...block, ...changes, ...(until && { releaseAt: until }), operationId: partId }
          }),
        entry: (operationId, places) =>
          entry(by.username, 'block-changed', step.eventId, places, {
            ...changes,
            ...(releaseAt !== undefined && { releaseAt }),
            operationId,
          }),
      })
    },

    unblock: (by, step) =>
      inParts(options, step, {
        wasDone: async (partId, _, others) => others.length > 0 && (await book.wasAdministered(partId)),
        guarded: (operationId, blocks) => ({ ...unblockStep(blocks), operationId }),
        entry: (operationId, places) =>
          entry(by.username, 'unblocked', step.eventId, places, { operationId }),
      }),

    async releaseDue(due) {
      const byEvent = new Map<string, DueBlock[]>()
      for (const one of due) {
        const { eventId } = placeOfClaim(one.key)
        byEvent.set(eventId, [...(byEvent.get(eventId) ?? []), one])
      }
      let released = 0
      for (const [eventId, all] of byEvent) {
        const together = all.slice(0, comparedAtOnce)
        const places = together.map(({ key }) => placeOfClaim(key))
        const { succeeded } = await book.administer({
          ...unblockStep(together),
          entry: entry(terminalId, 'block-ran-out', eventId, places, {}),
        })
        if (succeeded) released += together.length
      }
      return released
    },
  }
}

/**
 * Carries out a step on blocked places part by part. A part whose blocks are missing counts as done if `wasDone` says
 * that an earlier try of this part did it.
 */
async function inParts(
  options: BlocksOptions,
  { operationId, eventId, ranges }: BlockStep,
  part: {
    wasDone(partId: string, blocks: readonly KeyValue[], others: readonly Place[]): Promise<boolean>
    guarded(partId: string, blocks: readonly KeyValue[]): Guarded
    entry(partId: string, places: readonly Place[]): Entry
  },
): Promise<{ count: number }> {
  const { book } = options
  const places = slotsOf(ranges).map(place => ({ eventId, ...place }))
  const parts = Array.from({ length: Math.ceil(places.length / comparedAtOnce) }, (_, n) => ({
    partId: `${operationId}.${n + 1}`,
    places: places.slice(n * comparedAtOnce, (n + 1) * comparedAtOnce),
  }))
  await book.settled()
  const open: typeof parts = []
  const done: Place[] = []
  const notBlocked: Place[] = []
  for (const one of parts) {
    const { blocks, others } = await lookAt(options, one.places)
    if (await part.wasDone(one.partId, blocks, others)) {
      done.push(...one.places)
      continue
    }
    open.push(one)
    notBlocked.push(...others)
  }
  /** The refusal lists the places that earlier parts completed, and the remaining places that nobody else has. */
  const refuse = (taken: readonly Place[]) => {
    const isDone = new Set([...done, ...taken].map(claimKey))
    const left = places.filter(place => !isDone.has(claimKey(place)))
    return new Refusal('NOT_BLOCKED', {
      places: [...taken],
      ...(done.length > 0 && { done: [...done], left }),
    })
  }
  if (notBlocked.length > 0) throw refuse(notBlocked)
  for (const { partId, places: own } of open) {
    for (let attempt = 1; ; attempt++) {
      const { blocks, others } = await lookAt(options, own)
      // The same step, asked for twice at once, may have done it meanwhile.
      if (others.length > 0 && (await part.wasDone(partId, blocks, others))) break
      if (others.length > 0) throw refuse(others)
      const step = { ...part.guarded(partId, blocks), entry: part.entry(partId, own) }
      if ((await book.administer(step)).succeeded) break
      if (attempt >= tries) throw new Refusal('EDITED_MEANWHILE', { what: eventId })
    }
    done.push(...own)
  }
  return { count: places.length }
}

/** @returns the liftable blocks on `places`, and the places without one */
async function lookAt(
  { connection }: BlocksOptions,
  places: readonly Place[],
): Promise<{ blocks: KeyValue[]; others: Place[] }> {
  const blocks: KeyValue[] = []
  const others: Place[] = []
  const claims = await readClaims(connection, places)
  places.forEach((place, n) => {
    const kv = claims[n]
    if (kv && isLiftable(kv)) blocks.push(kv)
    else others.push({ eventId: place.eventId, areaId: place.areaId, slot: place.slot })
  })
  return { blocks, others }
}

function entry<Name extends ActionName, More>(
  by: string,
  action: Name,
  eventId: string,
  places: readonly Place[],
  more: More,
) {
  return {
    actor: by,
    action,
    subject: keyspace.event.key(eventId),
    detail: { ...more, count: places.length, places: shortly(places) },
  }
}

/**
 * The places and their rivals as this terminal knows them, and the revision at which all of them are free there, or 0.
 * @throws Refusal `NOT_FOUND`, `LIMIT_EXCEEDED`, `SEAT_TAKEN`
 */
function findPlaces({ replica }: BlocksOptions, eventId: string, ranges: readonly SlotRange[]) {
  if (slotCount(ranges) > blockedAtOnce)
    throw new Refusal('LIMIT_EXCEEDED', { name: coded.thing.oneStep(), limit: blockedAtOnce })
  const house = replica.state.houses.get(eventId)
  if (!house?.event) throw new Refusal('NOT_FOUND', { what: 'event', id: eventId })
  const places = slotsOf(ranges).map(place => {
    const found = placeAt(replica.state, house, place)
    if (!found) throw new Refusal('NOT_FOUND', { what: 'place', id: `${place.areaId} ${place.slot}` })
    return { eventId, ...place, placeLabel: found.placeLabel }
  })
  const areas = [...new Set(places.map(({ areaId }) => areaId))].flatMap(
    areaId => house.areas.get(areaId)?.area ?? [],
  )
  if (areas.length > areasAtOnce)
    throw new Refusal('LIMIT_EXCEEDED', { name: coded.thing.areasInStep(), limit: areasAtOnce })
  requireNoRivals(replica.state, places, places, 'block')
  const rivals = places.flatMap(place => rivalsOf(replica.state, place))
  const shownFree = [...places, ...rivals].every(({ areaId, slot }) => {
    const claims = house.areas.get(areaId)?.claims
    return !claims || stateOf(claims, slot) === slotState.free
  })
  return { places, rivals, areas, seenAt: shownFree ? replica.state.revision : 0 }
}

/** A compact form for the audit record: `{ hall: '0–19 25' }`. */
function shortly(places: readonly Place[]): Record<string, string> {
  const byArea: Record<string, string> = {}
  for (const { areaId, first, last } of rangesOf(places)) {
    const named = first === last ? String(first) : `${first}–${last}`
    byArea[areaId] = byArea[areaId] ? `${byArea[areaId]} ${named}` : named
  }
  return byArea
}
