import { Refusal } from '#shared/contract/refusals'
import type { App, SystemPrinters } from '../../application/startup'
import { searchCluster } from '../../application/startup/find-cluster'
import type { PageFiles } from '../../application/web/serving/page-files'
import {
  accessInUse,
  claimDataFolder,
  type OwnedFolder,
  type RunRecord,
  type SecretStore,
} from '../../cluster/data-folder'
import type { ClusterAccess } from '../../cluster/etcd/access/model'
import { openLog } from '../../platform/logging'
import type { Log } from '../../platform/logging/log'
import { serveOrders } from '../../platform/processes/control'
import { openCodeCache, saveCodeCache } from './code-cache'
import type { Flags } from './flags'

/** The result of a launch in which this process owns the data folder, has opened the log and is starting its nodes. */
export interface Launch {
  outcome: 'owned'
  log: Log
  folder: OwnedFolder
  /** Starts the application, and records its cluster in the data folder as soon as the cluster is known. */
  start(files?: PageFiles): App
  /** Makes later launches wait for this run to end. Call it before the pages close. */
  sayEnding(): Promise<void>
  /** Stops the application, if it was started, and releases the data folder. */
  close(): Promise<void>
}

/** Another process owns the data folder; `record` says how to reach it. */
export interface RunningInstance {
  outcome: 'running'
  record: RunRecord
}

/** How long to wait for a starting process to publish its address, or for a stopping one to exit. */
const PATIENCE_MS = 30_000

/** Loaded late, so that the nodes start first. */
const loadApplication = () => import('../../application/startup')

/**
 * Claims the data folder for this process and opens its log, or finds the process that owns it.
 *
 * @param secrets the system's keyring, if the host has one
 * @param printers the system's printers, if the host can use them
 * @throws DataFolderFailure, AccessFailure and other errors with a user-facing message
 */
export async function launch(
  flags: Flags,
  host: RunRecord['host'],
  version: string,
  secrets?: SecretStore,
  printers?: SystemPrinters,
): Promise<Launch | RunningInstance> {
  for (;;) {
    const claim = await claimDataFolder(flags.dataDir, host)
    if (claim.outcome === 'owned') return launchIn(claim.folder, flags, host, version, secrets, printers)
    // A second headless launch prints the same line for scripts as the first launch did, so it also needs the endpoints.
    const record = await claim.found(PATIENCE_MS, flags.headless ? 'endpoints' : 'address')
    if (record === 'silent')
      throw new Error(
        `Process ${claim.holder.pid} is using ${flags.dataDir} but is not responding. Stop it, then try again.`,
      )
    if (record === 'ended') continue
    refuseOtherPages(record, flags)
    if (flags.join && !(await (await loadApplication()).hasJoinedWith(flags.dataDir, flags.join)))
      throw new Error(
        `Process ${record.pid} is using ${flags.dataDir}. Stop it, then start with --join again.`,
      )
    return { outcome: 'running', record }
  }
}

/** @throws if a kiosk launch would show the running application's staff pages, or vice versa */
export function refuseOtherPages({ pid, isWindow = false }: RunRecord, { dataDir, window }: Flags): void {
  if (isWindow === window) return
  throw new Error(
    `Process ${pid} is using ${dataDir} ${isWindow ? 'with' : 'without'} --window. Stop it, then try again.`,
  )
}

async function launchIn(
  folder: OwnedFolder,
  { dataDir, cluster, join, demo, demoEdition, nodes, headless, window: isWindow }: Flags,
  host: RunRecord['host'],
  version: string,
  secrets?: SecretStore,
  printers?: SystemPrinters,
): Promise<Launch> {
  if (isWindow) await folder.publish({ isWindow })
  let access = await accessInUse(dataDir, cluster, secrets)
  const { log, close: closeLog } = await openLog({
    dataDir,
    service: { name: 'ticketcd-box-office', version },
    onFailure: error => process.stderr.write(`The log cannot be written: ${error.message}.\n`),
  })
  log.info({ 'event.action': 'host-started', 'file.path': dataDir }, `started as ${host} host`)
  crashWithLog(log, closeLog)
  if (join) {
    const { joinAtStart } = await loadApplication()
    await joinAtStart(join, { dataDir, ...access, secrets, version, log }).catch(async (error: unknown) => {
      await Promise.all([folder.release(), closeLog()])
      throw error
    })
    access = await accessInUse(dataDir, cluster, secrets)
  }
  let app: App | undefined
  const starting = () => Promise.reject(new Refusal('STARTING', {}))
  const commands = await serveOrders<Pick<App, 'invite' | 'secondCluster' | 'chooseCluster'>>({
    invite: wanted => app?.invite(wanted) ?? starting(),
    secondCluster: () => app?.secondCluster() ?? starting(),
    chooseCluster: choice => app?.chooseCluster(choice) ?? starting(),
  })
  await folder.publish({ control: commands.address, isLoadingDemo: demo || undefined })
  const options = {
    dataDir,
    ...access,
    secrets,
    printers,
    demo,
    demoEdition,
    nodes,
    version,
    log,
    isWindow,
    hasWindow: !headless,
    isAttended: !headless && !isWindow,
  }
  const search = searchCluster(options)
  void openCodeCache(log)
  await search.begun
  const { createApp } = await loadApplication()
  return {
    outcome: 'owned',
    log,
    folder,
    start(files) {
      const onCluster = ({ endpoints, namespace }: ClusterAccess) => {
        folder.publish({ endpoints: [...endpoints], namespace }).catch((error: unknown) => {
          log.warn(
            { 'event.action': 'endpoints-not-published', err: error },
            'could not save the cluster’s address; commands will not be able to find it',
          )
        })
      }
      app = createApp({ ...options, files, onCluster }, search)
      // The host reports start-up failures.
      app.ready.then(saveCodeCache).catch(() => {})
      if (demo) app.ready.then(() => folder.publish({ isLoadingDemo: undefined })).catch(() => {})
      return app
    },
    // If the disk is full, a later launch simply gets no warning.
    sayEnding: () => folder.publish({ isEnding: true }).catch(() => {}),
    async close() {
      commands.close()
      await (app ?? search.running).close()
      await folder.release()
      await closeLog()
    },
  }
}

/** Logs an uncaught exception, then ends the process as Node would. */
function crashWithLog(log: Log, closeLog: () => Promise<void>): void {
  process.once('uncaughtException', async error => {
    process.stderr.write(`${error.stack ?? error.message}\n`)
    log.error({ 'event.action': 'host-crashed', err: error }, 'the application is stopping because of a bug')
    await closeLog()
    process.exit(1)
  })
}
