import type { HallPlan } from '#shared/hall/plan'

export interface HallEditorProps {
  plan: HallPlan
  licensedCapacity: number | undefined
  /** Called once for each finished edit, which is one step of undo. Absent: the plan is only read. */
  onPlan?: ((plan: HallPlan) => void) | undefined
}

/** The plan, the tools that change it, and the line that says what is wrong. Fills the room that it is given. */
export function HallEditor(_: HallEditorProps) {
  return null
}
