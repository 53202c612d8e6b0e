import { coded, messageIn } from '#shared/languages/coded'
import { LocalClusterFailure, type LocalClusterReason } from '../../cluster/etcd/local'
import { systemClock } from '../../platform/clock'
import { cliCommand } from '../../platform/installation'
import type { Rescue } from '../../services/backups/rescue'
import type { SecondClusterWatch } from '../../services/computers/second-cluster'
import type { TillAccessService } from '../../services/tills/access'
import { listenToNeighbours } from '../../terminal/discovery/neighbours'
import { isDiscoveryOn } from '../../terminal/discovery/sockets'
import type { Home } from '../../terminal/home'
import { unlessAborted } from '../../terminal/patience'
import { createStatusBoard, type StatusBoard } from '../../terminal/status'
import { createVenueClock } from '../../terminal/venue-clock'
import type { Services } from '../capabilities'
import type { StandstillService, Training } from '../router'
import { loadClient, searchCluster } from './find-cluster'
import { type KeptOfflineServices, keepOfflineServices } from './keep-offline-services'
import { openAccess } from './open-access'
import { openStandstill } from './open-standstill'
import type { AppOptions } from './options'
import type { Restarts } from './start-terminal'
import { createTraining } from './training'

/** One run of a terminal, from its start until it stops or is restarted on another cluster. */
export interface AppLifecycle {
  readonly status: StatusBoard
  readonly access: TillAccessService
  readonly training: Training
  readonly standstill: StandstillService
  readonly offlineServices: KeptOfflineServices
  /** Returns undefined while the terminal is starting. */
  services(): Services | undefined
  /** Defined only if this computer's nodes failed to start and a user is present to decide what to do. */
  rescue(): Rescue | undefined
  runsNodes(): boolean
  readonly endpoints: Promise<readonly string[]>
  readonly ready: Promise<void>
  close(): Promise<void>
}

/** Failures after which a person must decide what happens to the existing data. */
const needsDecision: readonly LocalClusterReason[] = ['not-started', 'data-lost']

/** Advice for a headless start, where the rescue page is not shown. */
const whatToDo = coded.start.decideOrRestore(cliCommand())

const loadTerminal = () => import('./start-terminal')

/** The services and the etcd client take nearly a second to load, so load them while the nodes elect a leader. */
function loadAhead(): void {
  // A load failure surfaces later, when the module is needed.
  void Promise.allSettled([loadClient(), loadTerminal()])
}

export function beginLife(options: AppOptions & Restarts, search = searchCluster(options)): AppLifecycle {
  const { onCluster = () => {}, log } = options
  const clock = createVenueClock(options.clock ?? systemClock)
  const { running } = search
  const status = running.add(createStatusBoard(clock))
  const closing = new AbortController()
  let services: Services | undefined
  let rescue: Rescue | undefined
  let home: Home | undefined
  let watch: SecondClusterWatch | undefined
  const discovery = isDiscoveryOn() && {
    neighbours: running.add(listenToNeighbours(log)),
    onWatch: (opened: SecondClusterWatch) => {
      watch = opened
    },
  }
  const access = running.add(
    openAccess(
      options,
      () => services,
      () => home?.nodeAgent,
    ),
  )
  const standstill = openStandstill(options, {
    home: () => home,
    services: () => services,
    watch: () => watch,
    status,
    clock,
    running,
  })
  const training = createTraining(options)
  const offlineServices = running.add(keepOfflineServices(options, clock.computer))

  access.onMoved(onCluster)
  search.showOn(status)
  void search.begun.then(loadAhead)
  const cluster = search.found.catch(async (failure: unknown) => {
    const isForRescue = failure instanceof LocalClusterFailure && needsDecision.includes(failure.reason)
    if (!isForRescue) throw failure
    if (!options.isAttended)
      throw new LocalClusterFailure(failure.reason, coded.start.inTurn(messageIn(failure), whatToDo), {
        cause: failure,
      })
    log.error(
      { 'event.action': 'nodes-not-started', err: failure },
      'waiting for a user to decide how to continue',
    )
    const { openRescue } = await import('./open-rescue')
    rescue = running.add(openRescue(options, clock))
    status.notStarted(messageIn(failure))
    // Every rescue action restarts the terminal, so this run just waits to be closed.
    return unlessAborted(new Promise<never>(() => {}), closing.signal)
  })
  const endpoints = cluster.then(found => found.endpoints)
  // Ignore the failure here, because callers that await `endpoints` receive it.
  endpoints.then(known => onCluster({ ...access.inUse(), endpoints: known })).catch(() => {})
  const ready = cluster.then(async found => {
    home = found
    const parts = { clock, status, access, offlineServices, cluster: found, signal: closing.signal }
    const { startTerminal } = await loadTerminal()
    services = await startTerminal({ ...options, ...parts, discovery }, running)
  })
  ready.catch((error: unknown) => {
    if (closing.signal.aborted) return
    log.error({ 'event.action': 'terminal-failed', err: error }, 'the till failed to start')
    // Show the reason on the pages, because there may be no caller awaiting `ready`.
    status.starting(messageIn(error))
  })

  return {
    status,
    access,
    training,
    standstill,
    offlineServices,
    endpoints,
    ready,
    services: () => services,
    rescue: () => rescue,
    runsNodes: () => home?.runBy === 'this-till',
    async close() {
      closing.abort()
      services = undefined
      // The first `close` drops the connection, so that components still starting up fail immediately. The second `close`
      // then closes those components.
      await Promise.all([running.close(), training.close()])
      await ready.catch(() => {})
      await running.close()
    },
  }
}
