import { cardMutants } from './cards'
import { codeAndClockMutants } from './codes-and-clocks'
import { disasterMutants } from './disasters'
import { doorMutants } from './door'
import { drawerMutants } from './drawers'
import { messageMutants } from './messages'
import type { Mutant } from './mutant'
import { otherDateMutants } from './other-dates'
import { recoveryMutants } from './recovery'
import { silenceMutants } from './silence'
import { startMutants } from './start'
import { stripeMutants } from './stripe'
import { waitingMutants } from './waiting'
import { watchMutants } from './watch'

/** All mutants, by name. */
export const mutants: Readonly<Record<string, Mutant>> = {
  ...messageMutants,
  ...silenceMutants,
  ...watchMutants,
  ...codeAndClockMutants,
  ...cardMutants,
  ...stripeMutants,
  ...waitingMutants,
  ...doorMutants,
  ...otherDateMutants,
  ...drawerMutants,
  ...startMutants,
  ...recoveryMutants,
  ...disasterMutants,
}
