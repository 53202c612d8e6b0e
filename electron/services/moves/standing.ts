import type { Area } from '#shared/events/event'
import { placeCount } from '#shared/events/place-count'
import type { StandingArea } from '#shared/halls/plan'
import type { MoveEffects } from '#shared/moves/contract'
import { type MoveObstacle, obstacleOf } from '#shared/moves/obstacles'
import { slotKey } from '#shared/moves/seating'
import type { Op } from '../../cluster/etcd/model'
import { put, remove } from '../../cluster/etcd/txn'
import { claimKey, keyspace } from '../../data/keyspace'
import type { Actor } from '../../terminal/audit-log'
import { planCapacity } from '../events'
import type { Claimed, MoveTarget, PerformanceToMove } from './reading'

type GeneralAdmissionArea = Area & { kind: 'general-admission' }

/** How a move changes a performance's standing areas. `ops` writes their blocks. */
export interface StandingChange {
  areas: GeneralAdmissionArea[]
  ops: Op[]
  effects: MoveEffects['standing']
  obstacles: MoveObstacle[]
}

/** A standing area changes only where the plans differ, so an area that a manager added, resized or renamed is preserved. */
export function standingChange(
  by: Actor,
  performance: PerformanceToMove,
  { plan }: MoveTarget,
): StandingChange {
  const { eventId } = performance.event
  const change: StandingChange = { areas: [], ops: [], effects: [], obstacles: [] }
  const claimsIn = ({ areaId }: GeneralAdmissionArea) =>
    [...performance.claims.values()].filter(one => one.areaId === areaId)

  function resized(area: GeneralAdmissionArea, wanted: number): GeneralAdmissionArea {
    const isClaimed = (slot: number) => performance.claims.has(slotKey({ areaId: area.areaId, slot }))
    const before = (area.withdrawn ?? []).filter(isClaimed)
    const planned = planCapacity({ capacity: area.capacity, withdrawn: before }, wanted, isClaimed)
    change.effects.push({ name: area.name, from: placeCount(area), to: wanted })
    if (!planned) {
      change.obstacles.push(obstacleOf('standing', claimsIn(area).length - before.length, [area.name]))
      return area
    }
    const { capacity, withdraw, restore } = planned
    const keyOf = (slot: number) => claimKey({ eventId, areaId: area.areaId, slot })
    const reason = `${area.name} was made smaller`
    const block = keyspace.claim.encode({ state: 'block', kind: 'withdrawn', by: by.username, reason })
    change.ops.push(
      ...withdraw.map(slot => put(keyOf(slot), block)),
      ...restore.map(slot => remove(keyOf(slot))),
    )
    const withdrawn = [...before.filter(slot => !restore.includes(slot)), ...withdraw].sort((a, b) => a - b)
    return { ...area, capacity, withdrawn }
  }

  function drop(area: GeneralAdmissionArea): void {
    const claims = claimsIn(area)
    const taken = claims.filter(one => !isPlainBlock(one)).length
    if (taken > 0) change.obstacles.push(obstacleOf('standing', taken, [area.name]))
    change.ops.push(...claims.map(({ kv }) => remove(kv.key)))
    change.effects.push({ name: area.name, from: placeCount(area), to: 0 })
  }

  for (const area of performance.areas.values()) {
    if (area.kind !== 'general-admission') continue
    const [old, next] = [drawnAs(area, performance.plan), drawnAs(area, plan)]
    if (next) {
      const named = { ...area, name: old?.name === next.name ? area.name : next.name }
      const staysAsLarge = old?.capacity === next.capacity || placeCount(area) === next.capacity
      change.areas.push(staysAsLarge ? named : resized(named, next.capacity))
    } else if (old) drop(area)
    else change.areas.push(area)
  }
  for (const { areaId, name, capacity } of plan.standing) {
    if (performance.areas.has(areaId) || drawnAs({ areaId }, performance.plan)) continue
    change.areas.push({ kind: 'general-admission', eventId, areaId, name, capacity })
    change.effects.push({ name, from: 0, to: capacity })
  }
  return change
}

/** A standing area as defined in a plan. */
export const drawnAs = ({ areaId }: { areaId: string }, plan: { standing: StandingArea[] } | undefined) =>
  plan?.standing.find(one => one.areaId === areaId)

/** Whether a claim is a block that is not reserved for a lost sale. */
export const isPlainBlock = ({ claim }: Claimed): boolean => claim?.state === 'block' && !claim.lostSale
