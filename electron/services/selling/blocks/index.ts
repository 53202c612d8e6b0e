import { Refusal } from '#shared/contract/refusals'
import type { Input, Service } from '#shared/contract/service'
import { coded } from '#shared/languages/coded'
import { isSamePlace } from '#shared/orders/order-rules'
import { blockedAtOnce, type SlotRange, slotCount, slotsOf } from '#shared/selling/block'
import { slotState } from '#shared/selling/occupancy'
import { placeAt, rivalsOf, stateOf } from '../../../data/replica'
import type { Actor } from '../../../terminal/audit-log'
import type { Uses } from '../../../terminal/uses'
import { blockIn, readBlocks } from '../places/claim-reads'
import { readBack, takenPlaces } from '../places/conflicts'
import { requireNoRivals } from '../places/rivals'
import { holderSpelled } from './agency-name'
import { areasAtOnce, type BlockClaim, blockStep, changeStep, comparedAtOnce } from './block-transactions'
import { entry } from './entry'
import { createLifting, type Lifting } from './lifting'
import { newBlock, requireAhead } from './new-block'
import { putBackLent } from './put-back'

/** Takes places off sale. Each step is idempotent for a given `operationId`. */
export interface Blocks extends Service<'blocks', 'block' | 'change'>, Lifting {}

/** How many times a step is attempted when it loses a race. */
const tries = 8

type BlocksOptions = Uses<'connection' | 'replica' | 'terminalId' | 'clock' | 'auditLog'>

export function createBlocks(options: BlocksOptions): Blocks {
  const { replica, auditLog } = options
  return {
    ...createLifting(options),
    change: (by, step) => change(options, by, step),
    async block(by, { ranges, ...terms }) {
      const { operationId, eventId, kind, reason, releaseAt } = terms
      requireAhead(options, releaseAt)
      await auditLog.settled()
      await putBackLent(options)
      for (let attempt = 1; attempt <= tries; attempt++) {
        const { places, rivals, areas, seenAt } = findPlaces(options, eventId, ranges)
        const until = releaseAt ? { releaseAt } : {}
        const block = newBlock(options, by, terms)
        const guarded = blockStep({ eventId, areas, places, rivals, seenAt, block })
        const detail = { operationId, kind, reason, ...until }
        const result = await auditLog.administer({
          ...guarded,
          entry: entry(by.username, 'blocked', eventId, places, detail),
        })
        if (result.succeeded) return { count: places.length }
        const claims = readBack(result.results).slice(areas.length)
        // An earlier attempt at this same step may have succeeded.
        if (claims.some(kv => kv && blockIn(kv)?.operationId === operationId)) return { count: places.length }
        const taken = takenPlaces([...places, ...rivals], claims)
        if (taken.length > 0) throw new Refusal('SEAT_TAKEN', { taken })
        await replica.reached(result.revision)
      }
      throw new Refusal('EDITED_MEANWHILE', { what: coded.thing.performance() })
    },
  }
}

/** Changes blocks in atomic batches of 100. If a later batch is refused, the refusal lists the places already changed. */
async function change(options: BlocksOptions, by: Actor, step: Input<'blocks', 'change'>) {
  const { connection, auditLog } = options
  const { eventId, kind, reason, holder, stays, releaseAt } = step
  requireAhead(options, releaseAt)
  const told = { ...(kind && { kind }), ...(reason !== undefined && { reason }) }
  const agency = holderSpelled(options.replica.state, { kind: 'quota', holder })
  const changed = (block: BlockClaim): BlockClaim => ({
    ...block,
    ...told,
    holder: (((kind ?? block.kind) === 'quota' ? agency : holder) ?? block.holder) || undefined,
    stays: (stays ?? block.stays) || undefined,
    releaseAt: releaseAt === null ? undefined : (releaseAt ?? block.releaseAt),
  })
  const places = slotsOf(step.ranges).map(place => ({ eventId, ...place }))
  await auditLog.settled()
  await putBackLent(options)
  const { others: missing } = await readBlocks(connection, places)
  if (missing.length > 0) throw new Refusal('NOT_BLOCKED', { places: missing })
  for (let first = 0; first < places.length; first += comparedAtOnce) {
    const operationId = `${step.operationId}.${first / comparedAtOnce + 1}`
    const part = places.slice(first, first + comparedAtOnce)
    for (let attempt = 1; ; attempt++) {
      const { blocks, others } = await readBlocks(connection, part)
      if (others.length > 0) {
        const left = places.slice(first).filter(place => !others.some(other => isSamePlace(other, place)))
        throw new Refusal('NOT_BLOCKED', {
          places: others,
          ...(first > 0 && { done: places.slice(0, first), left }),
        })
      }
      if (blocks.every(kv => blockIn(kv)?.operationId === operationId)) break
      const detail = { ...told, ...(releaseAt !== undefined && { releaseAt }), operationId }
      const { succeeded } = await auditLog.administer({
        ...changeStep(blocks, block => ({ ...changed(block), operationId })),
        entry: entry(by.username, 'block-changed', eventId, part, detail),
      })
      if (succeeded) break
      if (attempt >= tries) throw new Refusal('EDITED_MEANWHILE', { what: coded.thing.performance() })
    }
  }
  return { count: places.length }
}

/**
 * Looks up the places and their rivals in this terminal's replica. Also returns the revision at which the replica shows
 * them all as available, or 0.
 * @throws Refusal `NOT_FOUND`, `LIMIT_EXCEEDED`, `SEAT_TAKEN`
 */
function findPlaces({ replica }: BlocksOptions, eventId: string, ranges: readonly SlotRange[]) {
  if (slotCount(ranges) > blockedAtOnce)
    throw new Refusal('LIMIT_EXCEEDED', { name: coded.thing.oneStep(), limit: blockedAtOnce })
  const inventory = replica.state.inventories.get(eventId)
  if (!inventory?.event) throw new Refusal('NOT_FOUND', { what: 'event', id: eventId })
  const places = slotsOf(ranges).map(place => {
    const found = placeAt(replica.state, inventory, place)
    if (!found) throw new Refusal('NOT_FOUND', { what: 'place', id: `${place.areaId} ${place.slot}` })
    return { eventId, ...place, placeLabel: found.placeLabel }
  })
  const areas = [...new Set(places.map(({ areaId }) => areaId))].flatMap(
    areaId => inventory.areas.get(areaId)?.area ?? [],
  )
  if (areas.length > areasAtOnce)
    throw new Refusal('LIMIT_EXCEEDED', { name: coded.thing.areasInStep(), limit: areasAtOnce })
  requireNoRivals(replica.state, places, places, 'block')
  const rivals = places.flatMap(place => rivalsOf(replica.state, place))
  const shownFree = [...places, ...rivals].every(({ areaId, slot }) => {
    const claims = inventory.areas.get(areaId)?.claims
    return !claims || stateOf(claims, slot) === slotState.free
  })
  return { places, rivals, areas, seenAt: shownFree ? replica.state.revision : 0 }
}
