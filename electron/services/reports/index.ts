import { join } from 'node:path'
import type { Welcome } from '#shared/base/system-contract'
import { keptIn } from '../../cluster/data-folder'
import { createWarehouse } from '../../data/warehouse'
import { capability, type Terminal } from '../../terminal/capability'
import { createSettlements, type Drawers } from '../drawers'
import type { EventService } from '../events'
import { letterheadOf } from '../paper'
import type { SettingsService } from '../settings'
import type { Pins } from '../users'
import { createAccounts } from './accounts'
import { requireNotInBooks } from './in-the-books'
import { createMonths } from './months'
import { reportRoutes } from './routes'
import { keepSummaries } from './summaries'
import { createTargets } from './targets'

export { copyIsCurrent, copyReached } from './copy-reached'

type ReportDependencies = {
  settings: SettingsService
  welcome(): Welcome
  pins: Pins
  drawers: Drawers
  events: EventService
}

/** The reporting copy runs in a separate process, so that it never blocks the counter. */
export const reportsCapability = capability({
  start(terminal: Terminal & ReportDependencies) {
    const { connection, replica, terminalId, ownDir, running, drawers, pins, welcome: venue, log } = terminal
    const warehouse = running.add(
      createWarehouse(() => ({ file: join(ownDir, 'warehouse.duckdb'), ...connection.access }), log),
    )
    const parts = { ...terminal, warehouse, venue }
    terminal.events.beforeRemoval(eventId => requireNotInBooks(parts, eventId))
    return {
      warehouse,
      accounts: createAccounts(terminal),
      months: createMonths(parts),
      settlements: createSettlements({
        ...parts,
        ...drawers.forSteps,
        witnesses: pins,
        letterhead: () => letterheadOf(replica.state),
      }),
      targets: createTargets(terminal),
      summaries: keepSummaries({
        ...parts,
        written: keptIn(ownDir).summary,
        folder: replica.state.terminals.get(terminalId)?.summaryFolder,
      }),
    }
  },
  backgroundJobs: ({ summaries }) => [summaries],
  routes: reportRoutes,
})
