import type { HallPlan } from '#shared/hall/plan'

export interface ImportViewProps {
  /** The plan that the file will replace. */
  plan: HallPlan
  licensedCapacity: number | undefined
  onDone(plan: HallPlan): void
  onCancel(): void
}

/** The trial of an import: shows a file's plan and its open questions before anything is written. */
export function ImportView(_: ImportViewProps) {
  return null
}
