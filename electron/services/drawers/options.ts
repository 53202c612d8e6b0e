import type { Role } from '#shared/users/roles'
import type { TerminalParts } from '../../terminal/uses'
import type { DrawerDone } from './drawer-done'
import type { GivenNumbers } from './given-numbers'

export interface DrawerOptions extends TerminalParts {
  given: GivenNumbers
  /** Called after a step, unless it was a retry. */
  tell(done: DrawerDone | undefined): void
}

export interface DrawerOperator {
  username: string
  role: Role
}
