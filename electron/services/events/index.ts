import { capability, type Terminal } from '../../terminal/capability'
import type { SellingService } from '../selling'
import type { SettingsService } from '../settings'
import { eventRoutes } from './routes'
import { createEvents } from './service'

export { planCapacity } from './capacity'
export { requireOnlyBlocks } from './claimed'
export { readTypes, rewritten } from './edits'
export { knownEvents, openEvents } from './known-events'
export { entriesOf, listSetting, withEntries } from './lists/entries'
export { partsOfNew, partsOfPrices, partsRemoved } from './making'
export { movingWith } from './moving-times'
export { postponeEvent } from './postponing'
export { heldBack, seatedArea } from './seated-area'
export type { EventService } from './service'

export const eventsCapability = capability({
  alsoIn: ['training'],
  start: (terminal: Terminal & { selling: SellingService; settings: SettingsService }) => ({
    events: createEvents({ ...terminal, refundEvent: terminal.selling.refundEvent }),
  }),
  backgroundJobs: ({ events }) => [events.cancellations],
  routes: eventRoutes,
})
