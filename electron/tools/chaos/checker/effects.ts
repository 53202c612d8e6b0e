import type { HistoryStep } from '../history'
import { type ChaosKeyspace, isKind } from './world'

/** When a write took effect, as the observer saw it. */
export interface Effect {
  revision: number
  at: number
}

/** The creation of a basket. */
export interface BasketOpening extends Effect {
  /** Whether the lease was shared with another basket at the time, and so could not be revoked. */
  leaseIsShared: boolean
}

/** The writes that took effect, keyed by the ids that the attempts use. */
export interface Effects {
  /** The writes that created an order, keyed by order id. */
  made: Map<string, Effect[]>
  /** The writes that added an operation to an order, keyed by order and operation. */
  changed: Map<string, Effect[]>
  /** The writes that recorded a step in the audit trail, keyed by step id. */
  administered: Map<string, Effect[]>
  /** The writes to a step's own key, keyed by step id. */
  keyed: Map<string, Effect[]>
  /** The writes that created a user, keyed by username. */
  people: Map<string, Effect[]>
  opened: Map<string, BasketOpening[]>
  closed: Map<string, Effect[]>
  /** The writes that put a step's mark on a basket, keyed by basket and mark. */
  stepped: Map<string, Effect[]>
}

export const noEffects = (): Effects => ({
  made: new Map(),
  changed: new Map(),
  administered: new Map(),
  keyed: new Map(),
  people: new Map(),
  opened: new Map(),
  closed: new Map(),
  stepped: new Map(),
})

export const changeOf = (orderId: string, operationId: string) => `${orderId} ${operationId}`
export const stepOf = (basketId: string, stepId: string) => `${basketId} ${stepId}`

/** The ids of the operations recorded in an order. */
export function operationsOf(value: Record<string, unknown> | undefined): string[] {
  const operations = Array.isArray(value?.operations) ? (value.operations as unknown[]) : []
  return operations.map(each =>
    typeof each === 'object' && each !== null && 'operationId' in each
      ? String(each.operationId)
      : String(each),
  )
}

/** Records a revision's effects. */
export function noteEffects(
  effects: Effects,
  step: HistoryStep,
  before: ChaosKeyspace,
  after: ChaosKeyspace,
): void {
  const { revision, at } = step
  const noteAs = <E extends Effect>(map: Map<string, E[]>, id: string, effect: E) => {
    const list = map.get(id)
    if (list) list.push(effect)
    else map.set(id, [effect])
  }
  const note = (map: Map<string, Effect[]>, id: string) => noteAs(map, id, { revision, at })
  for (const { key } of step.changes) {
    const [was, is] = [before.get(key)?.value, after.get(key)?.value]
    if (isKind('order', key)) {
      const orderId = key.slice('order:'.length)
      const lived = was !== undefined && was.status !== 'abandoned'
      if (is && is.status !== 'abandoned' && !lived) note(effects.made, orderId)
      const known = operationsOf(was)
      for (const operationId of operationsOf(is))
        if (!known.includes(operationId)) note(effects.changed, changeOf(orderId, operationId))
    }
    if (isKind('audit', key) && !was) {
      const { operationId } = (is?.detail ?? {}) as { operationId?: unknown }
      if (operationId !== undefined) note(effects.administered, String(operationId))
    }
    if (isKind('step', key) && is) note(effects.keyed, key.slice('step:'.length))
    if (isKind('user', key) && !was) note(effects.people, key.slice('user:'.length))
    if (isKind('basket', key)) {
      const basketId = key.split(':')[2] ?? ''
      if (is && !was) {
        const leaseIsShared = hangsOnSharedLease(key, after)
        noteAs(effects.opened, basketId, { revision, at, leaseIsShared })
      }
      if (was && !is) note(effects.closed, basketId)
      if (is && is.stepId !== was?.stepId) note(effects.stepped, stepOf(basketId, String(is.stepId)))
    }
  }
}

function hangsOnSharedLease(key: string, world: ChaosKeyspace): boolean {
  const leaseId = world.get(key)?.leaseId
  return [...world].some(
    ([other, stored]) => isKind('basket', other) && other !== key && stored.leaseId === leaseId,
  )
}
