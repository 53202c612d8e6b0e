import { join } from 'node:path'
import type { Welcome } from '#shared/base/system-contract'
import { keptIn } from '../data-folder'
import { createAccounts } from '../services/reports/accounts'
import type { Drawers } from '../services/drawers/service'
import type { Witnesses } from '../services/drawers/movements'
import { createSettlements } from '../services/drawers/settlements'
import { createProof } from '../services/cluster/proof'
import { keepSummaries } from '../services/reports/summaries'
import { createWarehouse } from '../warehouse'
import type { Enrolled } from './join-cluster'
import type { Running } from '../terminal/running'

/** Starts the services that read all sales. They work in separate processes, so the counter does not wait for them. */
export function startReports(
  terminal: Enrolled & Drawers['forSteps'] & { house(): Welcome; witnesses: Witnesses },
  running: Running,
) {
  const { connection, replica, terminalId, ownDir, log } = terminal
  const kept = keptIn(ownDir)
  const warehouse = running.add(
    createWarehouse(() => ({ file: join(ownDir, 'warehouse.duckdb'), ...connection.access }), log),
  )
  return {
    warehouse,
    accounts: createAccounts(terminal),
    settlements: createSettlements({ ...terminal, warehouse }),
    summaries: running.add(
      keepSummaries({
        ...terminal,
        warehouse,
        written: kept.summary,
        folder: replica.state.terminals.get(terminalId)?.summaryFolder,
      }),
    ),
    proof: running.add(createProof({ access: () => connection.access, kept: kept.proof, log })),
  }
}

export type Reports = ReturnType<typeof startReports>
