import type { HallPlan } from '#shared/hall/plan'

/** Saves a plan as a file. `name` names the hall and the layout. */
export function ExportMenu(_: { plan: HallPlan; name: string }) {
  return null
}
