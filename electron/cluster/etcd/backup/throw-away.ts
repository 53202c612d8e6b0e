import { mkdtemp, readdir } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { coded } from '#shared/languages/coded'
import type { Log } from '../../../platform/logging/log'
import { rm } from '../../../platform/os/file-system'
import { hasEnded } from '../../../platform/os/processes'
import type { Credentials } from '../access/model'
import { type ConnectOptions, connect } from '../connection'
import { type EtcdBinary, startLocalCluster } from '../local'
import { readOrDrawCluster } from '../local/cluster-file'
import type { ClusterFile } from '../local/cluster-shape'
import { ClusterFailure, type Connection } from '../model'
import { BackupFailure } from './failure'

export interface ThrowAwayOptions {
  binary: EtcdBinary
  namespace: string
  /** The credentials of `root`, if the cluster has users. */
  credentials?: Credentials | undefined
  /** Where the node keeps its data. The folder is deleted afterwards. Default: a temporary folder. */
  folder?: string
  log: Log
}

const folderPrefix = 'ticketcd-backup-'

/** Ignores errors, such as failing to delete another user's folder. Leftovers are harmless. */
const remove = (path: string) => rm(path, { recursive: true, force: true }).catch(() => {})

/** Creates a folder named after this process. If the process is killed, `removeLeftCopies` removes the folder. */
export const temporaryFolder = () => mkdtemp(join(tmpdir(), `${folderPrefix}${process.pid}-`))

/** Removes the temporary folders left behind by killed processes. */
export async function removeLeftCopies(): Promise<void> {
  for (const name of await readdir(tmpdir())) {
    const pid = name.startsWith(folderPrefix) && Number.parseInt(name.slice(folderPrefix.length), 10)
    if (pid && (await hasEnded({ pid }))) await remove(join(tmpdir(), name))
  }
}

/** Tries to connect without credentials first, because the backup may date from before the cluster had users. */
async function enter(copy: ConnectOptions, credentials: Credentials | undefined): Promise<Connection> {
  for (const shown of [undefined, credentials]) {
    const connection = connect({ ...copy, credentials: shown })
    try {
      await connection.range('', '\0', { countOnly: true })
      return connection
    } catch (error) {
      connection.close()
      if (!(error instanceof ClusterFailure) || error.reason !== 'permission-denied') throw error
    }
  }
  throw new BackupFailure('not-root', coded.backup.needsRoot())
}

/**
 * Runs a temporary single-node cluster on the data that `fill` writes, and deletes it when `work` finishes.
 * @param fill receives the cluster's description and the parent folder of the node folders
 * @throws LocalClusterFailure, ClusterFailure, BackupFailure, and whatever `fill` and `work` throw
 */
export async function withThrowAway<T>(
  { binary, namespace, credentials, folder, log }: ThrowAwayOptions,
  fill: (cluster: ClusterFile, folder: string) => Promise<void>,
  work: (connection: Connection) => Promise<T>,
): Promise<T> {
  await removeLeftCopies()
  const dataDir = folder ?? (await temporaryFolder())
  try {
    await fill(await readOrDrawCluster(dataDir, 1), join(dataDir, 'etcd'))
    const cluster = await startLocalCluster({ dataDir, nodes: 1, binary, log })
    try {
      const copy = { endpoints: cluster.endpoints, namespace, seed: 'backup', log }
      const connection = await enter(copy, credentials)
      try {
        return await work(connection)
      } finally {
        connection.close()
      }
    } finally {
      await cluster.stop()
    }
  } finally {
    await remove(dataDir)
  }
}
