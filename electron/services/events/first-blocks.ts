import { Refusal } from '#shared/contract/refusals'
import type { Event } from '#shared/events/event'
import { coded } from '#shared/languages/coded'
import { blockedAtOnce } from '#shared/selling/block'
import type { Connection, Op } from '../../cluster/etcd/model'
import { put } from '../../cluster/etcd/txn'
import { type Claim, claimKey, keyspace } from '../../data/keyspace'
import type { ReplicaState } from '../../data/replica'
import type { Actor } from '../../terminal/audit-log'
import { found } from '../../terminal/edit-record'
import type { Uses } from '../../terminal/uses'
import { houseBlockIn } from './claimed'
import type { MadeArea } from './new-areas'
import { heldBack } from './seated-area'

type BlocksByArea = Map<string, Map<number, Claim>>

/**
 * A new event's initial blocks. These are copied from the event `blocksOf` for places that both events have. Any other
 * seats that the new event's plan holds back are added.
 * @throws Refusal `NOT_FOUND`, `LIMIT_EXCEEDED`
 */
export async function firstBlocks(
  options: Uses<'connection' | 'replica'>,
  by: Actor,
  { event, areas, blocksOf }: { event: Event; areas: readonly MadeArea[]; blocksOf: string | undefined },
): Promise<Op[]> {
  const { eventId } = event
  const copied = blocksOf === undefined ? undefined : await copiedBlocks(options, by, blocksOf, event)
  const blocks = areas.flatMap(({ area: { areaId, capacity }, section }) => {
    const own = copied?.get(areaId) ?? new Map<number, Claim>()
    const write = (slot: number, block: Claim) =>
      put(claimKey({ eventId, areaId, slot }), keyspace.claim.encode(block))
    // Standing places are interchangeable, and the original may have higher numbers than the copy.
    if (!section) return [...own.values()].slice(0, capacity).map((block, slot) => write(slot, block))
    const slots = new Set(section.rows.flatMap(row => row.seats.map(seat => seat.slot)))
    return [
      ...[...own].flatMap(([slot, block]) => (slots.has(slot) ? [write(slot, block)] : [])),
      ...heldBack(by, eventId, section, slot => own.has(slot)),
    ]
  })
  if (blocks.length > blockedAtOnce)
    throw new Refusal('LIMIT_EXCEEDED', { name: coded.thing.placesInStep(), limit: blockedAtOnce })
  return blocks
}

/**
 * The original event's blocks, adjusted for `copy`. Blocks from its plan are excluded. Release times keep their offset
 * from the start.
 */
async function copiedBlocks(
  { connection, replica }: Uses<'connection' | 'replica'>,
  by: Actor,
  originalId: string,
  copy: Event,
): Promise<BlocksByArea> {
  const original = found(await connection.get(keyspace.event.key(originalId)), 'event', originalId)
  const laterMs = Date.parse(copy.start) - Date.parse(keyspace.event.read(original).start)
  const planned = await plannedHolds(connection, replica.state, originalId)
  const blocks: BlocksByArea = new Map()
  for await (const { kvs } of connection.pages(keyspace.claim.prefix(originalId)))
    for (const kv of kvs) {
      const block = houseBlockIn(kv)
      const [, areaId, slot] = keyspace.claim.parts(kv.key) ?? []
      if (!block || block.kind === 'withdrawn' || areaId === undefined) continue
      const { state, kind, reason, holder, releaseAt } = block
      if (planned.get(kv.key) === kind && !(block.operationId || reason || holder || releaseAt)) continue
      const release = releaseAt && { releaseAt: new Date(Date.parse(releaseAt) + laterMs).toISOString() }
      const ofArea = blocks.get(areaId) ?? new Map<number, Claim>()
      blocks.set(
        areaId,
        ofArea.set(Number(slot), { state, kind, reason, holder, by: by.username, ...release }),
      )
    }
  return blocks
}

/** The hold kind of each seat that an event's plan holds back, indexed by claim key. */
async function plannedHolds(connection: Connection, { sections }: ReplicaState, eventId: string) {
  const kinds = new Map<string, string>()
  for await (const { kvs } of connection.pages(keyspace.area.prefix(eventId)))
    for (const area of kvs.map(kv => keyspace.area.read(kv))) {
      if (area.kind !== 'seated') continue
      const rows = sections.get(keyspace.section.key(area.venueId, area.sectionId))?.value.rows ?? []
      for (const { slot, heldFor } of rows.flatMap(row => row.seats))
        if (heldFor) kinds.set(claimKey({ eventId, areaId: area.areaId, slot }), heldFor)
    }
  return kinds
}
