import type { HallPlan } from '#shared/hall/plan'

/** A plan as the editor draws it, to look at only, above the line that says what is wrong. */
export function PlanPreview(_: { plan: HallPlan; licensedCapacity: number | undefined }) {
  return null
}
