import { newId } from '#shared/base/ids'
import { unpackPlan } from '#shared/halls/packed'
import { savePlan } from '#shared/halls/save-plan'
import { terminal } from '../../transport'
import type { LayoutId } from './paths'

/** Runs `work` while holding the hall's edit lock, for pages that have no editor open. @throws Refusal `HALL_TAKEN` */
export async function asEditor(hallId: string, work: (editorId: string) => Promise<unknown>): Promise<void> {
  const editorId = newId()
  await terminal.halls.open({ hallId, editorId, takeOver: false })
  try {
    await work(editorId)
  } finally {
    await terminal.halls.close({ hallId, editorId })
  }
}

/** Makes a stored plan the draft of a layout. */
export const draftFrom = ({ pieces }: { pieces: string[] }, { hallId, layoutId }: LayoutId): Promise<void> =>
  asEditor(hallId, editorId => savePlan(terminal.halls, { hallId, layoutId, editorId }, unpackPlan(pieces)))
