import { appendFile, cp, mkdtemp, readdir, stat } from 'node:fs/promises'
import { dirname, join } from 'node:path'
import { setTimeout as pause } from 'node:timers/promises'
import { sha256Of } from '../../../platform/files/sha256'
import type { Log } from '../../../platform/logging/log'
import { copyFile, rm } from '../../../platform/os/file-system'
import { identifySelf } from '../../../platform/os/processes'
import { readWebSide } from '../connection/web-side'
import { databasePath } from '../local/database-size'
import { nodeDataPath } from '../local/node-arguments'
import type { EtcdBinary } from '../local/obtain/binary'
import { drawPorts, loopback } from '../local/ports'
import { supervise } from '../local/supervision'
import { commitLog } from './commit-log'
import { fileFailure } from './failure'
import { requireRoom } from './room'

const appliesWithinMs = 120_000

interface NodeCopyOptions {
  binary: EtcdBinary
  log: Log
}

/**
 * Writes a stopped node's data to a snapshot, including every entry in its log. The node's own data is not changed.
 * @param dataPath the node's `data-dir`
 * @throws BackupFailure `full`…, or an Error if a node cannot start from the data
 */
export async function snapshotNode(dataPath: string, path: string, options: NodeCopyOptions): Promise<void> {
  const home = await mkdtemp(join(dirname(path), 'node-'))
  try {
    await requireRoom(home, await folderBytes(dataPath))
    await cp(dataPath, nodeDataPath(home), { recursive: true, filter: name => !name.endsWith('.tmp') })
    await applyLog(home, await commitLog(nodeDataPath(home)), options)
    await snapshotDatabase(nodeDataPath(home), path)
  } catch (error) {
    throw fileFailure(dataPath, error)
  } finally {
    await rm(home, { recursive: true, force: true, maxRetries: 20 })
  }
}

/** Like `snapshotNode`, but without the entries that the node had not applied. */
export async function snapshotDatabase(dataPath: string, path: string): Promise<void> {
  await copyFile(databasePath(dataPath), path)
  await appendFile(path, Buffer.from(await sha256Of(path), 'hex'))
}

/** Runs the node alone until its database has the entry at `index`. The node has no leader, so it serves only metrics. */
async function applyLog(home: string, index: number, { binary, log }: NodeCopyOptions): Promise<void> {
  const [client, peer, metrics = ''] = (await drawPorts(3)).map(port => `http://${loopback}:${port}`)
  const owner = await identifySelf()
  const flags = {
    'data-dir': nodeDataPath(home),
    'listen-client-urls': client,
    'advertise-client-urls': client,
    'listen-peer-urls': peer,
    'listen-metrics-urls': metrics,
    'enable-grpc-gateway': false,
    'quota-backend-bytes': -1,
    // The node must not request votes from the other members.
    'election-timeout': 50_000,
    'initial-election-tick-advance': false,
    // Write each applied entry to the file immediately.
    'backend-batch-limit': 1,
  }
  const node = {
    name: 'copy',
    command: binary.path,
    arguments: Object.entries(flags).map(([flag, value]) => `--${flag}=${value}`),
    dataPath: nodeDataPath(home),
    folder: home,
  }
  let hasExited = false
  const supervision = supervise(log, ({ type }) => {
    hasExited ||= type !== 'started'
  })
  supervision.begin({ owner, recordPath: join(home, 'processes.json'), nodes: [node] })
  try {
    for (const giveUpAt = performance.now() + appliesWithinMs; !hasExited && performance.now() < giveUpAt; ) {
      const text = await readWebSide(metrics, '/metrics', undefined, 2_000).catch(() => '')
      if (Number(/^etcd_server_proposals_applied_total (\S+)/m.exec(text)?.[1]) >= index) return
      await pause(50)
    }
    throw new Error('The node does not apply its log.')
  } finally {
    await supervision.end()
  }
}

async function folderBytes(folder: string): Promise<number> {
  let bytes = 0
  for (const file of await readdir(folder, { recursive: true }))
    bytes += (await stat(join(folder, file))).size
  return bytes
}
