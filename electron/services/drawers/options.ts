import type { Role } from '#shared/domain/roles'
import type { DrawerDone } from '../drawer-done'
import type { TerminalParts } from '../uses'

export interface DrawerOptions extends TerminalParts {
  /** Called after a step, unless it was a repetition. */
  tell(done: DrawerDone | undefined): void
}

export interface Staff {
  username: string
  role: Role
}
