import { capability, type Terminal } from '../../terminal/capability'
import type { Routes } from '../../terminal/routes'
import type { Orders } from '../orders'
import type { SellingService } from '../selling'
import { onceSwitchedOn, type SettingsService } from '../settings'
import { createGuestLists } from './guest-lists'
import { createRules, releaseByRules } from './rules'
import { createRuns } from './runs'

export { agenciesAt } from './agencies'
export { heldPlaces, isHoldGoing, wouldStayHeld } from './held-places'

export const houseSeatsCapability = capability({
  alsoIn: ['training'],
  start: (terminal: Terminal & { selling: SellingService; orders: Orders; settings: SettingsService }) => ({
    holds: { ...createRules(terminal), ...createRuns(terminal), ...createGuestLists(terminal) },
    holdReleases: releaseByRules(terminal),
  }),
  backgroundJobs: ({ holdReleases }) => [holdReleases],
  // An older till would neither enforce the rules nor erase the name of a guest's host.
  routes: ({ holds, settings }): Routes<'holds'> => ({
    holds: {
      ...holds,
      setRules: onceSwitchedOn(settings, holds.setRules),
      addGuests: onceSwitchedOn(settings, holds.addGuests),
    },
  }),
})
