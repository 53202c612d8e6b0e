import type { Area, Event } from '#shared/events/event'
import type { PlanVersion } from '#shared/halls/halls'
import { type Section, type Stage, stagesAmong } from '#shared/halls/venue'
import { keyspace, planKey } from '../keyspace'
import type { ReplicaState } from './state'

/** The section that an area sells; undefined for a standing area. */
export function sectionOf(state: ReplicaState, area: Area): Section | undefined {
  if (area.kind !== 'seated') return undefined
  return state.sections.get(keyspace.section.key(area.venueId, area.sectionId))?.value
}

/** The version of a hall's plan that an event is sold on, if it has one. */
export function planOf(state: ReplicaState, event: Pick<Event, 'plan'>): PlanVersion | undefined {
  return event.plan && state.plans.get(planKey(event.plan))?.value
}

const planStages = new WeakMap<PlanVersion, Stage[]>()

/** The stages that an event's sections can refer to. They come from its plan, or else from its venue. */
export function stagesOf(state: ReplicaState, event: Pick<Event, 'plan' | 'venueId'>): readonly Stage[] {
  const plan = planOf(state, event)
  if (!plan) return state.venues.get(event.venueId)?.value.stages ?? []
  // The best seats are cached per stage object, so the same objects must be reused.
  const stages = planStages.get(plan) ?? stagesAmong(plan.fixtures)
  planStages.set(plan, stages)
  return stages
}
