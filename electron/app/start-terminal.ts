import { isDeepStrictEqual } from 'node:util'
import { floors, type Services } from '../capabilities'
import { watchHealth } from '../cluster/health'
import type { OpenSites } from '../services/api'
import type { Recovery } from '../services/backups'
import type { Computer } from '../terminal/computer'
import { watchDisk } from '../terminal/own-disk'
import type { Running } from '../terminal/running'
import { startCapabilities } from '../terminal/start'
import { statesOf } from '../terminal/states'
import { joinCluster, type TerminalOptions } from './join-cluster'
import { openSites } from './open-sites'

/** Starts the counter with all capabilities, and adds the parts that it starts to `running`. */
export async function startTerminal(
  options: TerminalOptions & Pick<Computer, 'restart' | 'startAgain'>,
  running: Running,
): Promise<Services> {
  const { dataDir, version, status, access, printers, restart, startAgain } = options
  const { nodes, nameOf } = options.cluster
  const terminal = await joinCluster(options, running)
  const { connection, replica, terminalId } = terminal
  const health = running.add(watchHealth({ connection, nameOf }))
  const runBy = nodes ? 'this-till' : access.inUse().hosts ? 'inviting-till' : 'others'
  const fillsDemo = options.demo ?? false
  const computer: Computer = {
    dataDir,
    version,
    nodes,
    runBy,
    health,
    status,
    fillsDemo,
    restart,
    startAgain,
  }
  const sites: OpenSites = async settings => openSites(settings, await starting, options)
  const counter = { ...terminal, computer, printers, openSites: sites }
  const starting: Promise<Services> = startCapabilities(floors, 'counter', counter)
  const services = await starting

  status.attach({ health, replica, terminalId })
  running.add(watchDisk(terminal.ownDir, terminal.log, status.disk)).begin()
  void showRecoveries(terminal.recovery, options)
  // Publish the new endpoints when a node is replaced: commands find the cluster through the data folder.
  let told = connection.endpoints
  running.atEnd(
    health.onChange(() => {
      const { endpoints } = connection
      if (isDeepStrictEqual(endpoints, told)) return
      told = endpoints
      options.onCluster?.({ ...access.inUse(), endpoints })
    }),
  )
  access.onMoved(way => {
    connection.moveTo(way)
    services.warehouse.connectAnew()
  })
  access.stay(() => status.keptOut())
  return services
}

async function showRecoveries({ isUnderWay }: Recovery, { status, signal }: TerminalOptions): Promise<void> {
  for await (const is of statesOf(isUnderWay, signal)) status.recovering(is)
}
