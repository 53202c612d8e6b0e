import { isDeepStrictEqual } from 'node:util'
import type { ServerSettings } from '#shared/api/venue-server'
import { Refusal } from '#shared/contract/refusals'
import { watchHealth } from '../../cluster/etcd/health'
import type { OpenSites } from '../../services/api'
import type { Site } from '../../services/api/server'
import type { Recovery } from '../../services/backups'
import {
  type SecondClusterWatch,
  type WatchingTerminal,
  watchForSecondCluster,
} from '../../services/computers/second-cluster'
import type { PaymentTester } from '../../services/payment-test'
import type { OpenShopSite } from '../../services/shop'
import type { InvitationService } from '../../services/tills'
import type { Computer } from '../../terminal/computer'
import type { Neighbours } from '../../terminal/discovery/neighbours'
import { watchDisk } from '../../terminal/own-disk'
import type { Running } from '../../terminal/running'
import { startCapabilities } from '../../terminal/start'
import { statesOf } from '../../terminal/states'
import { floors, type Services } from '../capabilities'
import { joinCluster, type TerminalOptions } from './join-cluster'
import type { KeptOfflineServices } from './keep-offline-services'
import type { AppOptions } from './options'
import { moveIn, shareVenue } from './shared-home'

export interface Restarts extends Pick<Computer, 'restart' | 'startAgain'> {
  /** Like `startAgain`, but with the cluster that is now saved in the data folder. */
  startAsSaved(): void
}

interface CounterOptions extends Omit<TerminalOptions, 'startAgain'>, Restarts {
  offlineServices: KeptOfflineServices
  discovery: false | { neighbours: Neighbours; onWatch(watch: SecondClusterWatch): void }
}

/** Starts the counter with all capabilities. Each part that is started is added to `running`. */
export async function startTerminal(options: CounterOptions, running: Running): Promise<Services> {
  const { dataDir, version, status, access, printers, secrets, stripeAt, restart, startAgain } = options
  const home = options.cluster
  const { ungated, ...terminal } = await joinCluster(options, running)
  const { connection, replica, terminalId } = terminal
  let invitations: InvitationService | undefined
  await untilFreeToSell({ ...terminal, ungated }, options, () => invitations)
  const health = running.add(
    watchHealth({ connection, nameOf: home.nameOf, computers: () => home.nodeAgent?.state().names }),
  )
  const fillsDemo = options.demo ?? false
  const computer: Computer = {
    dataDir,
    version,
    home,
    share: by => shareVenue(by, terminal, options),
    stepDown: code => access.rejoin(code).then(startAgain),
    isInFoyer: options.isWindow ?? false,
    health,
    status,
    fillsDemo,
    demoEdition: options.demoEdition,
    restart,
    startAgain,
  }
  const sites: OpenSites = async settings => openSites(settings, await starting, options)
  const openShopSite: OpenShopSite = async onOneAddress =>
    (await import('../web/shop')).shopSite(await starting, options, onOneAddress)
  const offlineServices = await options.offlineServices.open(terminal.ownDir)
  const { log } = options
  const testPayments: PaymentTester = async run =>
    (await import('./payment-test')).testPayments({ ...run, version, log, stripeAt })
  const counter = {
    ...terminal,
    ...offlineServices,
    computer,
    printers,
    secrets,
    openSites: sites,
    openShopSite,
    stripeAt,
    testPayments,
  }
  const starting: Promise<Services> = startCapabilities(floors, 'counter', counter)
  const services = await starting
  invitations = services.invitations

  status.attach({ health, replica, terminalId })
  running.add(watchDisk(terminal.ownDir, terminal.log, status.disk)).begin()
  void showRecoveries(terminal.recovery, options)
  // Publish the new endpoints when a node is replaced, because commands find the cluster through the data folder.
  let told = connection.endpoints
  running.atEnd(
    health.onChange(() => {
      const { endpoints } = connection
      if (isDeepStrictEqual(endpoints, told)) return
      told = endpoints
      options.onCluster?.({ ...access.inUse(), endpoints })
    }),
  )
  // The reports do not depend on which node is the leader.
  const wayOf = ({ endpoints, credentials } = access.inUse()) => [new Set(endpoints), credentials]
  let way = wayOf()
  access.onMoved(() => {
    if (!isDeepStrictEqual(wayOf(), way)) services.warehouse.connectAnew()
    way = wayOf()
  })
  access.stay({ onShutOut: () => status.keptOut(), moveIn: joined => moveIn(joined, options, running) })
  return services
}

/** Starts watching for a second cluster of the venue, and waits while one keeps this till from selling. */
async function untilFreeToSell(
  terminal: WatchingTerminal,
  { discovery, cluster: home, status, access, startAsSaved }: CounterOptions,
  invitations: () => InvitationService | undefined,
): Promise<void> {
  if (!discovery) return
  const watch = watchForSecondCluster(terminal, {
    neighbours: discovery.neighbours,
    home,
    status,
    invite: async (by, address) =>
      (home.nodes ?? home.nodeAgent) && invitations()?.codeFor(by, { address, keepsData: false }),
    async rejoin(code) {
      if (!(await access.join(code, { hasGivenWay: true })).saved)
        throw new Refusal('INVITATION_UNUSABLE', { reason: 'silent' })
      startAsSaved()
    },
  })
  discovery.onWatch(terminal.running.add(watch))
  await watch.untilFree()
}

async function showRecoveries({ isUnderWay }: Recovery, { status, signal }: TerminalOptions): Promise<void> {
  for await (const is of statesOf(isUnderWay, signal)) status.recovering(is)
}

/** All sites on the venue's server, in the order in which a request's path is matched. Nothing else is served. */
async function openSites(
  settings: ServerSettings,
  services: Services,
  { files, log }: AppOptions,
): Promise<Site[]> {
  const sites: Site[] = [(await import('../web/unsubscribe-site')).unsubscribeSite(services)]
  if (settings.servesApi) sites.push((await import('../web/api')).openApiSite(services, log))
  if (settings.servesWindow && files)
    sites.push((await import('../web/window-site')).windowSite(services, files, log))
  return sites
}
