import { keptIn } from '../../cluster/data-folder'
import { capability, type Terminal } from '../../terminal/capability'
import type { Orders } from '../orders'
import type { SettingsService } from '../settings'
import type { Pins } from '../users'
import { drawerRoutes } from './routes'
import { createDrawers } from './service'

export { CashBook } from './cash-book'
export { handOver } from './closing'
export type { DrawerDone } from './drawer-done'
export { mergedStep } from './late/merge'
export { redoStep } from './late/redo'
export { movementDetail } from './movements'
export type { Drawers } from './service'
export { createSettlements, type Settlements } from './settlements'

export const drawersCapability = capability({
  alsoIn: ['training', 'hosted'],
  async start(terminal: Terminal & { settings: SettingsService; pins: Pins; orders: Orders }) {
    const { provisionalCounts, givenNumbers } = keptIn(terminal.ownDir)
    const drawers = await createDrawers({
      ...terminal,
      witnesses: terminal.pins,
      provisionalCounts,
      givenNumbers,
    })
    terminal.running.atEnd(drawers.stop)
    return { drawers }
  },
  backgroundJobs: ({ drawers }) => [drawers.forSteps.given.follow()],
  routes: drawerRoutes,
})
