import { capability, type Terminal } from '../../terminal/capability'
import type { Routes } from '../../terminal/routes'
import { onceSwitchedOn } from '../settings'
import { createManualTickets } from './manual-tickets'
import type { OfflinePackServices } from './parts'
import { createPacks } from './service'

export { type SavedPacks, savedPacksIn } from './files'

export const packsCapability = capability({
  start: (terminal: Terminal & OfflinePackServices) => ({
    packs: { ...createPacks(terminal), ...createManualTickets(terminal) },
  }),
  backgroundJobs: ({ packs }) => [packs.keeping, packs.striking],
  routes: ({ packs, settings }): Routes<'packs'> => ({
    packs: { ...packs, enter: onceSwitchedOn(settings, packs.enter) },
  }),
})
