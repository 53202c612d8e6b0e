import { existsSync } from 'node:fs'
import { join } from 'node:path'
import { setTimeout as delay } from 'node:timers/promises'
import { isDeepStrictEqual } from 'node:util'
import pino from 'pino'
import type { Message } from '#shared/base/message'
import { englishOf } from '#shared/languages/coded'
import {
  accessInUse,
  claimDataFolder,
  defaultCacheDir,
  hadVenue,
  lastTillFolder,
  type RunRecord,
  readAccess,
  readRunning,
} from '../../cluster/data-folder'
import type { ClusterAccess } from '../../cluster/etcd/access/model'
import { connect } from '../../cluster/etcd/connection'
import { obtainEtcd, startLocalCluster } from '../../cluster/etcd/local'
import type { Connection } from '../../cluster/etcd/model'
import { requireNodeAgent } from '../../cluster/node-agent'
import { defaultNamespace } from '../../data/keyspace'
import type { Log } from '../../platform/logging/log'
import { journaledCommand } from '../../services/backups/recovery/of-commands'
import { CommandFailure, type Invocation } from './command'
import { hasStarted, stopSentence, topologyWhen, withNodeAgent } from './computers/with-node-agent'
import { untilDemoLoaded } from './demo-wait'

/** How long to wait for a starting application to publish its cluster's endpoints. */
const startingMs = 60_000

export interface ClusterAccessOptions
  extends Pick<Invocation, 'flags' | 'io'>,
    Partial<Pick<Invocation, 'signal'>> {
  /** Set for commands that add data; these can create a new data folder. Other commands would only find an empty venue. */
  makesFolder?: boolean
  /** Use the data folder's own cluster, even if a connection to another cluster is saved. */
  isOwn?: boolean
  /** For a long read: if the cluster has to be started, start only as many nodes as a quorum needs. */
  onlyQuorum?: boolean
}

/**
 * Runs `work` on the cluster that the flags select: the given or saved endpoints, the running application's cluster, or
 * the data folder's own cluster. In the last case, the cluster is started for `work` and stopped afterwards. If a till is
 * loading the demo, `work` runs once loading has finished.
 */
export async function withCluster<T>(
  { flags, io, signal, makesFolder = false, isOwn = false, onlyQuorum = false }: ClusterAccessOptions,
  work: (connection: Connection, log: Log) => Promise<T>,
): Promise<T> {
  const { endpoints, dataDir } = flags
  // Log only errors: messages for the user go through `io`.
  const log = pino({ level: 'error' }, pino.destination(2))
  const onCluster = async (
    at: readonly string[],
    { credentials, namespace = defaultNamespace }: ClusterAccess = flags,
    { hasTills = true } = {},
  ) => {
    const connection = connect({ endpoints: at, namespace, credentials, seed: `cli-${process.pid}`, log })
    const journaled = journaledCommand(connection, await tillFolderIn(dataDir), log)
    try {
      if (hasTills) await untilDemoLoaded(connection, { dataDir, io, signal })
      return await work(journaled.connection, log)
    } finally {
      connection.close()
      await journaled.close()
    }
  }
  if (endpoints.length > 0) return onCluster(endpoints)
  if (!makesFolder && !existsSync(dataDir))
    throw new CommandFailure(
      `The data folder ${dataDir} does not exist. Specify the till's folder with --data-dir.`,
    )

  const running = await readRunning(dataDir)
  const record = isOwn ? undefined : await readAccess(dataDir)
  if (record?.keeper)
    return withNodeAgent(dataDir, async found => {
      const nodeAgent = requireNodeAgent(found)
      const { stop } = await topologyWhen(nodeAgent, hasStarted)
      if (stop) throw new CommandFailure(stopSentence(stop))
      return onCluster(nodeAgent.state().endpoints, await accessInUse(dataDir, flags))
    })
  const saved = record?.endpoints
  // Use the saved connection, unless the application was started with other endpoints. In that case the application got
  // its credentials from flags, and this command needs the same flags.
  if (saved && (!running?.endpoints || isDeepStrictEqual(running.endpoints, saved)))
    return onCluster(saved, await accessInUse(dataDir, flags))
  const onRunning = ({ endpoints: at = [], namespace }: RunRecord) => onCluster(at, { namespace, ...flags })
  if (running?.endpoints) return onRunning(running)

  const claim = await claimDataFolder(dataDir, 'browser')
  if (claim.outcome === 'taken') return onRunning(await foundSoon(dataDir))
  try {
    const onProgress = (step: Message) => io.err(englishOf(step))
    const binary = await obtainEtcd({ cacheDir: defaultCacheDir(), data: dataDir, log, onProgress })
    if (binary.belowFloor) io.err(`etcd ${binary.version} is no longer supported. Use it only for demos.`)
    io.err(`Temporarily starting the cluster in ${dataDir}`)
    const cluster = await startLocalCluster({
      dataDir,
      nodes: 3,
      binary,
      log,
      usedBefore: hadVenue(dataDir),
      onlyQuorum,
    })
    if (cluster.undone !== undefined)
      io.err(`A restore failed and was rolled back. ${englishOf(cluster.undone)}`)
    try {
      await claim.folder.publish({ endpoints: cluster.endpoints })
      return await onCluster(cluster.endpoints, flags, { hasTills: false })
    } finally {
      await cluster.stop()
    }
  } finally {
    await claim.folder.release()
  }
}

/** The folder with the journals of this data folder's till, or undefined if there is none. */
async function tillFolderIn(dataDir: string): Promise<string | undefined> {
  const saved = await readAccess(dataDir).catch(() => undefined)
  return existsSync(dataDir) ? join(dataDir, await lastTillFolder(dataDir, saved?.folder)) : undefined
}

async function foundSoon(dataDir: string): Promise<RunRecord> {
  for (const giveUpAt = performance.now() + startingMs; performance.now() < giveUpAt; await delay(200)) {
    const running = await readRunning(dataDir)
    if (running?.endpoints) return running
  }
  throw new CommandFailure(`The application using ${dataDir} has not recorded the address of its cluster.`)
}
