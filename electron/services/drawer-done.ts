import type { ProvisionalCount } from '#shared/contract/drawers'
import type { Movement } from '#shared/drawer/movement'
import type { Closing } from '#shared/drawer/report'
import type { Shift } from '#shared/drawer/shift'

/** What this till has just recorded about a drawer. It is told once, never for a repeated request. */
export type DrawerDone =
  /** `isHere`: the tray was in this till, so its drawer must open. */
  | { is: 'opened' | 'put-in' | 'taken-out'; shift: Shift; isHere: boolean }
  | { is: 'moved'; movement: Movement; isHere: boolean }
  | { is: 'provisional'; count: ProvisionalCount }
  | { is: 'closed'; closing: Closing }
