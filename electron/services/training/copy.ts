import { type Event, isListed, whyNotOnSale } from '#shared/events/event'
import { slotState } from '#shared/selling/occupancy'
import type { TrainingEventFeatures } from '#shared/training/exercises'
import { allUnder } from '../../cluster/etcd/all-under'
import type { BulkEntry } from '../../cluster/etcd/bulk'
import {
  type AggregateTraits,
  allKinds,
  type Claim,
  keyspace,
  releaseFormatVersion,
} from '../../data/keyspace'
import { type AreaState, type EventInventory, type ReplicaState, stateOf } from '../../data/replica'
import { instantOf } from '../../platform/clock'
import type { Uses } from '../../terminal/uses'

/** No real till has this number, so training order numbers and tickets never match anything in the real venue. */
export const trainingTill = 'T00'

/** A full day's performances are always copied. Later ones are added up to this number, so that exchanges can be practised. */
const performancesAtLeast = 6
const dayMs = 86_400_000

const { config, claim, terminal } = keyspace
const copied = (how: AggregateTraits['training']) => allKinds.filter(({ traits }) => traits.training === how)

function typesOnSale({ event, ticketTypes }: EventInventory, nowMs: number) {
  const types = [...ticketTypes.values()].map(({ value }) => value)
  return types.filter(type => event && !whyNotOnSale(event.value, type, nowMs))
}

/** The first performances in the counter's list. Empty if nothing is on sale. */
export function performancesToCopy({ inventories }: ReplicaState, nowMs: number): Event[] {
  const listed = [...inventories.values()]
    .flatMap(inventory => (inventory.event ? [{ inventory, event: inventory.event.value }] : []))
    .filter(({ event }) => isListed(event, nowMs) && event.status !== 'draft' && event.status !== 'archived')
    .sort((a, b) => Date.parse(a.event.start) - Date.parse(b.event.start))
  const next = listed.findIndex(({ inventory }) => typesOnSale(inventory, nowMs).length > 0)
  const first = listed[next]
  if (!first) return []
  const untilMs = Math.max(nowMs, Date.parse(first.event.start)) + dayMs
  return listed
    .map(({ event }) => event)
    .filter((event, n) => n < next + performancesAtLeast || Date.parse(event.start) < untilMs)
}

/**
 * The keys for a training cluster: the venue's settings and halls, and these performances with their taken places.
 * Orders, customers, codes, drawers and secrets are left out. The real venue is not modified.
 */
export async function copyOfVenue(
  { connection, replica, clock, terminalId }: Uses<'connection' | 'replica' | 'clock' | 'terminalId'>,
  performances: readonly Event[],
): Promise<BulkEntry[]> {
  const under = (prefix: string) => allUnder(connection, prefix)
  const ofEach = async (kind: { prefix(eventId: string): string }) =>
    (await Promise.all(performances.map(({ eventId }) => under(kind.prefix(eventId))))).flat()
  const asTheyAre = await Promise.all([
    ...copied('all').map(async kind =>
      kind.name === 'config' ? ((await connection.get(kind.key())) ?? []) : under(kind.prefix()),
    ),
    ...copied('of-its-events').map(ofEach),
  ])
  return [
    ...keysOfCopy({ copiedAt: instantOf(clock) }, { replica, terminalId }),
    { key: config.level.key(), value: config.level.encode({ level: releaseFormatVersion }) },
    ...asTheyAre.flat().map(({ key, value }) => ({ key, value })),
    // Moves and cancellations are completed by the real tills, and the copy has no orders for them to act on.
    ...performances.map(({ move: _move, cancellation: _cancellation, ...event }) => ({
      key: keyspace.event.key(event.eventId),
      value: keyspace.event.encode(event),
    })),
    ...(await ofEach(claim)).flatMap(({ key, value }) => {
      const taken = claim.decode(value)
      return taken.ok && taken.value.state !== 'hold' ? { key, value: nameless(taken.value) } : []
    }),
  ]
}

/** The keys that mark a cluster as a copy, and the copy's till. That till has no card terminal, but may use `real`'s printer. */
export function keysOfCopy(
  mark: { copiedAt: string; isBackup?: true },
  real: Uses<'replica' | 'terminalId'> | undefined,
): BulkEntry[] {
  const printer = real?.replica.state.terminals.get(real.terminalId)?.printer
  const till = terminal.encode({
    terminalId: trainingTill,
    name: trainingTill,
    enrolledAt: mark.copiedAt,
    folder: '',
    cardDevice: 'simulated',
    // A network printer queues jobs from several tills. A directly attached one would interleave their bytes.
    ...(printer?.address.kind === 'network' && { printer }),
  })
  return [
    { key: config.training.key(), value: config.training.encode(mark) },
    { key: terminal.key(trainingTill), value: till },
  ]
}

/** A claim with the owner's details removed. */
function nameless(taken: Claim): string {
  if (taken.state === 'block')
    return claim.encode({ state: 'block', kind: taken.kind, reason: '', by: taken.by })
  const { terminalId, ticketType, priceType } = taken
  return claim.encode({ state: 'sale', orderId: 'real', sellerName: '', terminalId, ticketType, priceType })
}

/** What is on sale for the copied performances. */
export function offeredIn(state: ReplicaState, nowMs: number): TrainingEventFeatures {
  const inventories = [...state.inventories.values()].filter(
    inventory => typesOnSale(inventory, nowMs).length > 0,
  )
  return {
    hasTwoPrices: inventories.some(inventory =>
      typesOnSale(inventory, nowMs).some(({ prices }) => prices.length > 1),
    ),
    hasWheelchairPlace: inventories.some(({ areas }) => [...areas.values()].some(hasFreeWheelchairPlace)),
  }
}

const hasFreeWheelchairPlace = ({ section, claims }: AreaState): boolean =>
  (section?.rows ?? []).some(({ seats }) =>
    seats.some(({ kind, slot }) => kind === 'wheelchair' && stateOf(claims, slot) === slotState.free),
  )
