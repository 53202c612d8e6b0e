import { tillName } from '#shared/backups/awaited'
import type { MissingSales } from '#shared/backups/lost-sale'
import { missingSalesIn, settingOf } from '../../../data/replica'
import type { Warehouse } from '../../../data/warehouse'
import type { Terminal } from '../../../terminal/capability'
import type { Computer } from '../../../terminal/computer'
import { tryDisk } from '../../../terminal/own-disk'
import type { StatusBoard } from '../../../terminal/status'
import type { Drawers } from '../../drawers'
import type { MailService } from '../../mail'
import type { PrintService } from '../../paper'
import type { ClusterPanel } from '../service'
import { lookAtAll, type ReadinessChecks } from '.'
import { clusterChecks } from './cluster-checks'
import { eventsAhead } from './event-check'
import { shiftChecks } from './shift-checks'
import { tillChecks } from './till-checks'

/** The services that the checks query. */
export interface ReadinessDependencies {
  drawers: Drawers
  mail: MailService
  paper: PrintService
  warehouse: Warehouse
}

/** Runs every check that must pass before the doors open. */
export function checkReadiness(
  terminal: Terminal & ReadinessDependencies & { cluster: ClusterPanel; computer: Computer },
  status: StatusBoard,
) {
  const { connection, replica, terminalId, paper, warehouse, cluster, ownDir, clock } = terminal
  const diskFault = tryDisk(ownDir)
  return lookAtAll(
    {
      ...clusterChecks({
        connection,
        status: () => status.current,
        health: cluster.state,
        computers: terminal.computer.home.nodeAgent?.state().house.computers,
        lookAtDisk: () => diskFault.then(status.disk),
        clock,
      }),
      ...tillChecks({
        dataDir: ownDir,
        diskFault,
        printer: paper.look,
        cardDevice: () => replica.state.terminals.get(terminalId)?.cardDevice,
        reports: () => (warehouse.pid() === undefined ? undefined : warehouse.state()),
      }),
      ...missingChecks(() => missingSalesIn(replica)),
      ...shiftChecks(terminal.drawers.state.state),
      async mail() {
        if (!settingOf(replica.state, 'mail')) return { is: 'ready', state: 'none' }
        const stop = await terminal.mail.stop()
        return stop ? { is: 'mind', state: stop.cause } : { is: 'ready' }
      },
      events: () => eventsAhead(replica.state, clock.now()),
    },
    terminal,
  )
}

/** Checks that the cluster has every sale, as far as the terminals can tell. */
function missingChecks(missing: () => MissingSales): Pick<ReadinessChecks, 'missing' | 'tills'> {
  return {
    missing() {
      const { sales, conflicts } = missing()
      const names = sales.map(({ number }) => number)
      return {
        is: names.length + conflicts.length > 0 ? 'mind' : 'ready',
        names,
        ...(conflicts.length > 0 && { figure: conflicts.length }),
      }
    },
    tills() {
      const { tills, toReenter } = missing()
      if (tills.length === 0 && toReenter)
        return { is: 'mind', names: toReenter.map(tillName), state: 'given-up' }
      const names = tills.map(tillName)
      return { is: names.length > 0 ? 'mind' : 'ready', names }
    },
  }
}
