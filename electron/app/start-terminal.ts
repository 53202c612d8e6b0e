import { join } from 'node:path'
import { keptIn, versionsDir } from '../data-folder'
import { keepHouseServer } from '../services/api/server'
import { isPacked } from '../installation'
import type { Services } from '../router'
import type { Access } from '../services/tills/access'
import { createApiKeys } from '../services/api/keys'
import type { Clock } from '../terminal/clock'
import { keepWhole } from '../services/cluster/keep-whole'
import { createLogs } from '../services/logs/service'
import { createMail } from '../services/mail/service'
import { newsWriter } from '../services/notifications/letter'
import { startNotifier } from '../services/notifications/notifier'
import { readOrder } from '../services/orders/service'
import { createAllotting } from '../services/organisers/allotting'
import { createAppointing } from '../services/organisers/appointing'
import { createOwnEvents } from '../services/organisers/own-events'
import { keepOrganiserPages } from '../services/organisers/pages'
import { lookAtComputer } from '../services/cluster/readiness/computer'
import type { StatusBoard } from '../terminal/status'
import { createUpdates } from '../services/tills/updates'
import type { AppOptions } from '.'
import { careForCluster } from './care-for-cluster'
import { checkReadiness } from '../services/cluster/readiness/all-checks'
import { fillWithDemo } from '../services/demonstration/fill'
import type { FoundCluster } from './find-cluster'
import { joinCluster } from './join-cluster'
import { keepAudience } from '../services/audience/keep-window'
import { openCounter } from './open-counter'
import { openSecondCashier } from './open-second-cashier'
import { openSites } from './open-sites'
import { keepHosted } from '../capabilities/hosting'
import { untilReached } from '../terminal/patience'
import type { Running } from '../terminal/running'
import { startReports } from './start-reports'
import { welcomeOf } from '../services/settings/welcome'

export interface TerminalOptions extends AppOptions {
  cluster: FoundCluster
  clock: Clock
  status: StatusBoard
  access: Access
  /** Aborted when the terminal is closed while it comes up. */
  signal: AbortSignal
  /** Ends the application, so that the installed command starts the newest version. */
  restart(): void
}

/** Wires all services of a terminal, once, and adds the parts that it starts to `running`. */
export async function startTerminal(options: TerminalOptions, running: Running): Promise<Services> {
  const { status, access, clock, version, log } = options
  const terminal = await joinCluster(options, running)
  const { connection, replica, terminalId } = terminal
  const counter = await openCounter(terminal, options, running)
  if (options.demo) await untilReached(() => fillWithDemo(terminal, status), options)

  const host = { ...terminal, signing: counter.signing, pins: counter.pins }
  const unattended = keepHosted('unattended', host, options.signal, running)
  running.add(startNotifier({ ...terminal, paper: counter.paper }))
  const welcome = () => welcomeOf(replica.state, { version, terminalId })
  const reports = startReports(
    { ...terminal, ...counter.drawers.forSteps, house: welcome, witnesses: counter.pins },
    running,
  )
  const care = careForCluster({ ...terminal, house: welcome }, options, running)
  const { cluster } = care
  const { clearLeftovers } = cluster
  const isNeeded = () => (options.cluster.nodes?.leftOut.length ?? 0) > 0
  if (options.cluster.nodes) running.add(keepWhole({ clearLeftovers, isNeeded, clock, log }))
  access.onMoved(way => {
    connection.moveTo(way)
    reports.warehouse.connectAnew()
  })
  access.stay(() => status.keptOut())
  const organiserPages = running.add(keepOrganiserPages({ ...terminal, ...reports }))
  const services: Services = {
    connection,
    replica,
    clock,
    welcome,
    ...counter,
    ...reports,
    ...care,
    unattended,
    mail: running.add(
      createMail({
        ...terminal,
        readOrder: orderId => readOrder(connection, orderId),
        pdf: counter.paper.pdf,
        writers: [organiserPages.writer, newsWriter(terminal)],
      }),
    ),
    audience: keepAudience({ ...terminal, ...counter, unattended, signal: options.signal }),
    organisers: {
      ...createAppointing({ ...terminal, customers: counter.customers }),
      ...createAllotting({ ...terminal, blocks: counter.selling.blocks }),
    },
    ownEvents: createOwnEvents({ ...terminal, ...reports, unattended, signal: options.signal }),
    logs: running.add(createLogs({ ...terminal, folder: join(options.dataDir, 'logs') })),
    readiness: {
      look: () => checkReadiness({ ...terminal, ...counter, ...reports, cluster }, status),
      computer: () => lookAtComputer(terminal.ownDir),
    },
    updates: running.add(
      await createUpdates({
        ...terminal,
        version,
        source: keptIn(options.dataDir).updateSource,
        versionsDir: isPacked() ? versionsDir : undefined,
        runsNodes: options.cluster.nodes !== undefined,
        restart: options.restart,
        onNewer: status.newerVersion,
      }),
    ),
    secondCashier: openSecondCashier(host, options.signal, running),
    setUpDemo: () => fillWithDemo(terminal, status),
    apiKeys: createApiKeys({ ...terminal, baskets: counter.selling.baskets }),
    // It starts last and stops first, because its sites use the other services.
    houseServer: running.add(
      keepHouseServer({ ...terminal, openSites: settings => openSites(settings, services, options) }),
    ),
  }
  return services
}
