import { hash } from 'node:crypto'
import { isRefusal } from '#shared/contract/refusals'
import type { Input, Service } from '#shared/contract/service'
import type { Event } from '#shared/events/event'
import { productionOf } from '#shared/events/production-of'
import type { InRun } from '#shared/house-seats/contract'
import { type BlockWhy, rangesOf, slotsOf } from '#shared/selling/block'
import { canBeTaken } from '#shared/selling/occupancy'
import { type AreaState, placeAt, type ReplicaState, shownState } from '../../data/replica'
import { caughtUp } from '../../terminal/caught-up'
import { editTries, found } from '../../terminal/edit-record'
import type { Uses } from '../../terminal/uses'
import type { SellingService } from '../selling'
import { heldPlaces } from './held-places'

type UnblockInput = Input<'blocks', 'unblock'>
type SlotPredicate = (area: AreaState, slot: number) => boolean

/** The other upcoming performances of an event's production in the same hall. */
export function restOfRun({ replica, clock }: Uses<'replica' | 'clock'>, event: Event): Event[] {
  const runOf = (one: Event) => `${productionOf(one)}\n${one.plan?.hallId ?? one.location}`
  return [...replica.state.inventories.values()]
    .flatMap(inventory => inventory.event?.value ?? [])
    .filter(other => other.eventId !== event.eventId && runOf(other) === runOf(event))
    .filter(
      ({ status, start }) =>
        status !== 'cancelled' && status !== 'archived' && Date.parse(start) > clock.now(),
    )
    .sort((a, b) => Date.parse(a.start) - Date.parse(b.start))
}

/**
 * Finds the places at another performance that correspond to the step's places: the same seats, or the same number of
 * standing places. Each must pass one of `tests`, and earlier tests take priority.
 */
function samePlaces(
  state: ReplicaState,
  { eventId, ranges }: UnblockInput,
  otherId: string,
  tests: readonly SlotPredicate[],
) {
  const [inventory, other] = [state.inventories.get(eventId), state.inventories.get(otherId)]
  if (!inventory || !other) return []
  return [...other.areas].flatMap(([areaId, area]) => {
    const named = slotsOf(ranges.filter(range => range.areaId === areaId))
    const slots = area.section
      ? named
          .filter(
            seat =>
              placeAt(state, other, seat)?.placeLabel === (placeAt(state, inventory, seat)?.placeLabel ?? ''),
          )
          .map(({ slot }) => slot)
      : [...Array(area.area?.value.capacity ?? 0).keys()]
    return tests
      .flatMap(test => slots.filter(slot => test(area, slot)))
      .slice(0, named.length)
      .map(slot => ({ areaId, slot, isFree: isFree(area, slot) }))
  })
}

const isFree: SlotPredicate = (area, slot) => canBeTaken(shownState(area, slot))

const isSameHold = (why: BlockWhy | undefined, { kind, holder = '', reason }: BlockWhy) =>
  why?.kind === kind && why.reason === reason && (why.holder ?? '') === holder

const isLike =
  (like: BlockWhy): SlotPredicate =>
  ({ claims }, slot) =>
    isSameHold(claims.blocks.get(slot), like)

/** The labels of the step's seats that are not among `reached`. */
function missingSeats(
  state: ReplicaState,
  { eventId, ranges }: UnblockInput,
  reached: readonly { areaId: string; slot: number }[],
): string[] {
  const inventory = state.inventories.get(eventId)
  const keys = new Set(reached.map(({ areaId, slot }) => `${areaId} ${slot}`))
  return slotsOf(ranges)
    .filter(({ areaId, slot }) => inventory?.areas.get(areaId)?.section && !keys.has(`${areaId} ${slot}`))
    .flatMap(seat => (inventory && placeAt(state, inventory, seat)?.placeLabel) ?? [])
}

/** Repeats a step across the rest of a run, with one transaction per date. A retry completes any remaining dates. */
export function createRuns(
  options: Uses<'connection' | 'replica' | 'clock'> & { selling: SellingService },
): Service<'holds', 'blockInRun' | 'changeInRun' | 'unblockInRun'> {
  const { replica, clock, selling } = options

  async function atEachDate(
    { operationId, eventId, releaseAt }: UnblockInput & Pick<BlockWhy, 'releaseAt'>,
    act: (
      ids: Omit<UnblockInput, 'ranges'>,
      releaseAt: string | undefined,
    ) => Promise<Pick<InRun['dates'][number], 'count' | 'missing' | 'left'>>,
  ): Promise<InRun> {
    const event = found((await caughtUp(options)).inventories.get(eventId)?.event, 'event', eventId).value
    const dates: InRun['dates'] = []
    for (const { eventId: otherId, start } of restOfRun(options, event)) {
      const ids = { operationId: hash('sha1', `${operationId} ${otherId}`), eventId: otherId }
      const endMs = releaseAt && Date.parse(releaseAt) + Date.parse(start) - Date.parse(event.start)
      if (endMs && endMs <= clock.now()) {
        dates.push({ start, count: 0, isOver: true })
        continue
      }
      for (let attempt = 1; ; attempt++) {
        try {
          dates.push({ start, ...(await act(ids, endMs ? new Date(endMs).toISOString() : undefined)) })
          break
        } catch (error) {
          const wasRaced = isRefusal(error, 'SEAT_TAKEN') || isRefusal(error, 'NOT_BLOCKED')
          if (!wasRaced || attempt >= editTries) throw error
          await caughtUp(options)
        }
      }
    }
    return { dates }
  }

  return {
    blockInRun: (by, step) =>
      atEachDate(step, async (ids, releaseAt) => {
        const places = samePlaces(replica.state, step, ids.eventId, [isLike(step), isFree])
        const ranges = rangesOf(places.filter(place => place.isFree))
        if (ranges.length > 0) await selling.blocks.block(by, { ...step, ...ids, ranges, releaseAt })
        return { count: places.length, missing: missingSeats(replica.state, step, places) }
      }),
    changeInRun: (by, { like, isWhole, ...step }) =>
      atEachDate(step, async (ids, releaseAt) => {
        // Include places that already have the new terms, because an earlier attempt may have changed them.
        const terms = [...like, step]
        const named = samePlaces(replica.state, step, ids.eventId, [
          (area, slot) => terms.some(why => isLike(why)(area, slot)),
        ])
        const others = heldPlaces(replica.state, ids.eventId).filter(
          ({ why }) => isWhole && like.some(one => isSameHold(why, one)),
        )
        const places = slotsOf(rangesOf([...named, ...others]))
        const change = { ...step, ...ids, ranges: rangesOf(places), releaseAt: releaseAt ?? null }
        if (places.length > 0) await selling.blocks.change(by, change)
        return { count: places.length, missing: isWhole ? [] : missingSeats(replica.state, step, places) }
      }),
    unblockInRun: (by, step) =>
      atEachDate(step, async ids => {
        const held = heldPlaces(replica.state, ids.eventId).filter(({ why }) => isSameHold(why, step.like))
        const places = step.isWhole ? held : samePlaces(replica.state, step, ids.eventId, [isLike(step.like)])
        const missing = step.isWhole ? [] : missingSeats(replica.state, step, places)
        if (places.length > 0) await selling.blocks.unblock(by, { ...ids, ranges: rangesOf(places) })
        return { count: places.length, missing, left: held.length - places.length }
      }),
  }
}
