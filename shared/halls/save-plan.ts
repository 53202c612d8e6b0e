import { newId } from '../base/ids'
import type { Input } from '../contract/service'
import { packPlan } from './packed'
import type { HallPlan } from './plan'

/** The two procedures that save a draft, as provided by a page's client. */
interface Saving {
  storePiece(input: Input<'halls', 'storePiece'>): Promise<unknown>
  save(input: Input<'halls', 'save'>): Promise<{ version: number }>
}

/** Saves `plan` as the draft of a layout. @returns the `textId` needed to publish it, and the draft's version */
export async function savePlan(
  halls: Saving,
  to: Input<'halls', 'discard'>,
  plan: HallPlan,
): Promise<{ textId: string; version: number }> {
  const textId = newId()
  const pieces = packPlan(plan)
  for (const [n, text] of pieces.entries()) await halls.storePiece({ ...to, textId, n, text })
  const { version } = await halls.save({ ...to, textId, pieces: pieces.length })
  return { textId, version }
}
