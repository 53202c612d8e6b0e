import { newId } from '#shared/base/ids'
import type { TerminalClient } from '#shared/contract/index'
import type { PlanVersionId } from '#shared/events/event'
import type { HallPlan } from '#shared/halls/plan'
import { savePlan } from '#shared/halls/save-plan'
import type { HallService } from '../../services/halls/service'

/** Publishes `plan` as the next version of a layout, and creates the hall and the layout if they are new. */
export async function publishPlan(
  halls: HallService,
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

/** Publishes `plan` in a new hall, as a manager's page does. */
export async function publishPlanAt({ halls }: TerminalClient, plan: HallPlan): Promise<PlanVersionId> {
  const layout = { hallId: 'main', layoutId: 'usual' }
  const to = { ...layout, editorId: newId() }
  await halls.create({ ...layout, name: 'Main', layoutName: 'Usual', licensedCapacity: null })
  await halls.open({ hallId: to.hallId, editorId: to.editorId, takeOver: true })
  const { textId } = await savePlan(halls, to, plan)
  return { ...layout, version: (await halls.publish({ ...to, textId })).version }
}
