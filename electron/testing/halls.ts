import type { PlanVersionId } from '#shared/domain/event'
import { newId } from '#shared/domain/ids'
import type { HallPlan } from '#shared/hall/plan'
import { savePlan } from '#shared/hall/save-plan'
import type { Halls } from '../services/halls'

/** Publishes `plan` as the next version of a layout, and creates the hall and the layout if they are new. */
export async function publishPlan(
  halls: Halls,
  plan: HallPlan,
  { hallId = 'main', layoutId = 'usual', username = 'marta' } = {},
): Promise<PlanVersionId> {
  const by = { username }
  const to = { hallId, layoutId, editorId: newId() }
  await halls.create(by, { hallId, layoutId, name: hallId, layoutName: layoutId, licensedCapacity: null })
  await halls.nameLayout(by, { hallId, layoutId, name: layoutId })
  await halls.open(by, { hallId, editorId: to.editorId, takeOver: true })
  const { textId } = await savePlan(
    { storePiece: input => halls.storePiece(by, input), save: input => halls.save(by, input) },
    to,
    plan,
  )
  return { hallId, layoutId, ...(await halls.publish(by, { ...to, textId })) }
}
