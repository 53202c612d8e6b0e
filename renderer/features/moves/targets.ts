import type { PlanVersionId } from '#shared/events/event'
import type { HallList } from '#shared/halls/contract'
import { moveText } from '../../ui/text/later'
import { titleOf } from '../halls/layout/plan-page'
import { hallsPath, type LayoutId } from '../halls/paths'

/** A published version that performances can move to. */
export interface MoveTargetOption {
  plan: Pick<PlanVersionId, 'hallId' | 'layoutId' | 'version'>
  name: string
}

export const isLayout = (a: LayoutId | undefined, b: LayoutId | undefined): boolean =>
  a !== undefined && a.hallId === b?.hallId && a.layoutId === b.layoutId

export function targetsIn({ halls }: HallList): MoveTargetOption[] {
  return halls.flatMap(hall =>
    hall.layouts.flatMap(layout => {
      const version = layout.versions.find(({ state }) => state === 'published')?.version
      if (version === undefined) return []
      const plan = { hallId: hall.hallId, layoutId: layout.layoutId, version }
      return [{ plan, name: moveText.versionOf(titleOf({ hall, layout }), version) }]
    }),
  )
}

/** The name of the version that a performance is on. */
export function planName({ halls }: HallList, plan: PlanVersionId | undefined): string {
  const hall = halls.find(({ hallId }) => hallId === plan?.hallId)
  const layout = hall?.layouts.find(({ layoutId }) => layoutId === plan?.layoutId)
  return plan && hall && layout
    ? moveText.versionOf(titleOf({ hall, layout }), plan.version)
    : moveText.noPlan
}

/** The URL for moving one performance. Without `to`, the page uses the performance's current layout. */
export const performancePath = (eventId: string, to?: LayoutId): string =>
  [`${hallsPath}/move/event/${eventId}`, ...(to ? [to.hallId, to.layoutId] : [])].join('/')

/** The URL of the list of a performance's reseated customers. */
export const guestsPath = (eventId: string): string => `${hallsPath}/move/guests/${eventId}`
