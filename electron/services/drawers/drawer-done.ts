import type { ProvisionalCount } from '#shared/drawers/contract'
import type { Movement } from '#shared/drawers/movement'
import type { Closing } from '#shared/drawers/report'
import type { Shift } from '#shared/drawers/shift'

/** A drawer step that this till has just recorded. Emitted once, and never for a retried request. */
export type DrawerDone =
  /** `isHere`: the tray was in this till, so its drawer must open. */
  | { is: 'opened' | 'put-in' | 'taken-out'; shift: Shift; isHere: boolean }
  | { is: 'moved'; movement: Movement; isHere: boolean }
  | { is: 'provisional'; count: ProvisionalCount }
  | { is: 'closed'; closing: Closing }
