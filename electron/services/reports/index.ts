import { join } from 'node:path'
import type { Welcome } from '#shared/base/system-contract'
import { Refusal } from '#shared/contract/refusals'
import type { Service } from '#shared/contract/service'
import { coded } from '#shared/languages/coded'
import { keptIn } from '../../cluster/data-folder'
import { keyspace } from '../../data/keyspace'
import { createWarehouse, type Warehouse } from '../../data/warehouse'
import { capability, type Terminal } from '../../terminal/capability'
import { withChangedFields } from '../../terminal/changed-fields'
import { type EditOptions, editRecord } from '../../terminal/edit-record'
import type { Uses } from '../../terminal/uses'
import { createSettlements, type Drawers } from '../drawers'
import type { EventService } from '../events'
import { letterheadOf } from '../paper'
import type { SettingsService } from '../settings'
import type { Pins } from '../users'
import { createAccounts } from './accounts'
import { copyIsCurrent } from './copy-reached'
import { createMonths } from './months'
import { reportRoutes } from './routes'
import { keepSummaries } from './summaries'

const kind = keyspace.config.targets
const what = coded.thing.targets()

/** The venue's monthly sales targets. */
const createTargets = (options: EditOptions): Service<'reports', 'targets' | 'setTargets'> => ({
  async targets() {
    const kv = await options.connection.get(kind.key())
    return { months: kv ? kind.read(kv).months : {} }
  },
  async setTargets(by, { seen, wanted }) {
    await editRecord(options, { kind, key: kind.key(), by, what }, stored => {
      const months = withChangedFields(what, { now: stored?.months ?? {}, seen, wanted })
      if (!months) return { value: stored }
      return { value: { ...stored, months }, action: 'targets-set', detail: { months } }
    })
  },
})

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
  alsoIn: ['test-copy'],
  start(terminal: Terminal & ReportDependencies) {
    const { connection, replica, terminalId, ownDir, running, drawers, pins, welcome: venue, log } = terminal
    const warehouse = running.add(
      createWarehouse({ connection, file: join(ownDir, 'warehouse.duckdb'), log, now: terminal.clock.now }),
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

/**
 * An event cannot be deleted even if all its tickets were returned, because the accounts need its name, type and
 * promoter. Returned tickets have no claims, so they appear only in the reporting copy.
 * @throws Refusal `EVENT_STAYS`, `REPORTS_NOT_READY`
 */
async function requireNotInBooks(
  options: Uses<'connection' | 'replica'> & { warehouse: Warehouse },
  eventId: string,
): Promise<void> {
  const { replica, warehouse } = options
  const event = replica.state.inventories.get(eventId)?.event?.value
  if (!event || event.status === 'draft' || event.cancellation || event.postponement) return
  // An open copy is at most half a second behind.
  if (warehouse.state().phase !== 'live') await copyIsCurrent(options)
  const filter = { from: '1970-01-01', until: '2999-12-31', eventId, currency: event.currency }
  const [page] = await warehouse.read([{ names: ['with-comps'], filter }])
  if (page?.reports[0]?.rows.length) throw new Refusal('EVENT_STAYS', { name: event.name, hadSales: true })
}
