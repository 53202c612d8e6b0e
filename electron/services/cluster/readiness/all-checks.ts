import { missingSalesIn } from '../../../replica'
import type { ClusterPanel } from '../service'
import { lookAtAll } from '.'
import { clusterChecks } from './cluster-checks'
import { eventsAhead } from './event-check'
import { missingChecks } from './missing-checks'
import { shiftChecks } from './shift-checks'
import { tillChecks } from './till-checks'
import type { StatusBoard } from '../../../terminal/status'
import type { Enrolled } from '../../../app/join-cluster'
import type { Counter } from '../../../app/open-counter'
import type { Reports } from '../../../app/start-reports'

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
