import { cardMutants } from './cards'
import { codeAndClockMutants } from './codes-and-clocks'
import { drawerMutants } from './drawers'
import { messageMutants } from './messages'
import type { Mutant } from './mutant'
import { recoveryMutants } from './recovery'
import { silenceMutants } from './silence'
import { startMutants } from './start'
import { waitingMutants } from './waiting'
import { watchMutants } from './watch'

/** Every mutant, by its name. */
export const mutants: Readonly<Record<string, Mutant>> = {
  ...messageMutants,
  ...silenceMutants,
  ...watchMutants,
  ...codeAndClockMutants,
  ...cardMutants,
  ...waitingMutants,
  ...drawerMutants,
  ...startMutants,
  ...recoveryMutants,
}
