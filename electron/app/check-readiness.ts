import { missingSalesIn } from '../replica'
import type { ClusterPanel } from '../services/cluster/service'
import { lookAtAll } from '../services/cluster/readiness'
import { clusterChecks } from '../services/cluster/readiness/cluster-checks'
import { eventsAhead } from '../services/cluster/readiness/event-check'
import { missingChecks } from '../services/cluster/readiness/missing-checks'
import { shiftChecks } from '../services/cluster/readiness/shift-checks'
import { tillChecks } from '../services/cluster/readiness/till-checks'
import type { StatusBoard } from '../terminal/status'
import type { Enrolled } from './join-cluster'
import type { Counter } from './open-counter'
import type { Reports } from './start-reports'

/** Runs every check that must pass before the doors open. Each domain supplies its own checks. */
export function checkReadiness(
  terminal: Enrolled & Counter & Reports & { cluster: ClusterPanel },
  status: StatusBoard,
) {
  const { connection, replica, terminalId, paper, warehouse, cluster, ownDir, clock } = terminal
  return lookAtAll(
    {
      ...clusterChecks({ connection, status: () => status.current, health: cluster.state, clock }),
      ...tillChecks({
        dataDir: ownDir,
        printer: paper.look,
        cardDevice: () => replica.state.terminals.get(terminalId)?.cardDevice,
        reports: () => (warehouse.pid() === undefined ? undefined : warehouse.state()),
      }),
      ...missingChecks(() => missingSalesIn(replica)),
      ...shiftChecks(terminal.drawers.state.state),
      events: () => eventsAhead(replica.state, clock.now()),
    },
    terminal,
  )
}
