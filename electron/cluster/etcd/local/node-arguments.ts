import { resolve } from 'node:path'
import type { ClusterFile, LocalNodeConfig } from './cluster-shape'
import { quotaFor } from './database-size'
import { logLimits, nodeLogName } from './node-log'
import { isAtLeast } from './obtain/versions'
import { loopback } from './ports'
import type { StartsAs } from './who-starts'

/**
 * The election timeout is half of etcd's default, which is designed for networks. On one computer, a message takes 0.1 ms
 * and a stalled disk stalls all nodes equally. The shorter timeout roughly halves the time needed to start or to replace
 * a dead leader. The leader never changed in a test with 48 concurrent writers on two processors loaded to four times
 * their capacity.
 */
const heartbeatMs = 100
const localElectionMs = 500

/**
 * A node keeps all log entries since its last snapshot in memory, and replays them at each start. etcd's default of
 * 100,000 entries amounts to years of a venue's sales. A snapshot is cheap, because it only records the database's
 * position in the log.
 */
export const entriesPerSnapshot = 1_000

export const clientUrl = (node: LocalNodeConfig): string => `http://${loopback}:${node.clientPort}`
export const peerUrl = (node: LocalNodeConfig): string => `http://${loopback}:${node.peerPort}`

/** The data directory inside a node's folder. */
export const nodeDataPath = (folder: string): string => resolve(folder, 'data')

type Flag = [name: string, value: string]

/**
 * Builds a node's command line.
 * @param options.unknown the settings and feature gates to omit, because this etcd does not support them
 * @param options.leastQuotaBytes for tests that fill a node
 */
export function nodeArguments(
  cluster: ClusterFile,
  node: LocalNodeConfig,
  {
    folder,
    version,
    as,
    unknown = [],
    electionMs = localElectionMs,
    leastQuotaBytes,
  }: {
    folder: string
    version: string
    as: StartsAs
    unknown?: readonly string[]
    electionMs?: number
    leastQuotaBytes?: number | undefined
  },
): string[] {
  const quotaBytes = quotaFor(nodeDataPath(folder), as, leastQuotaBytes)
  return [
    ['name', node.name],
    ['data-dir', nodeDataPath(folder)],
    ['listen-client-urls', clientUrl(node)],
    ['advertise-client-urls', clientUrl(node)],
    ['listen-peer-urls', peerUrl(node)],
    ['initial-advertise-peer-urls', peerUrl(node)],
    ['initial-cluster', cluster.nodes.map(member => `${member.name}=${peerUrl(member)}`).join(',')],
    ['initial-cluster-token', cluster.token],
    // Only founders are allowed to create a cluster. Otherwise nodes that had lost their data could form a new, empty
    // one.
    ['initial-cluster-state', as === 'founder' ? 'new' : 'existing'],
    ...settings(version, unknown, { electionMs, quotaBytes }).filter(([name]) => !unknown.includes(name)),
  ].map(([flag, value]) => `--${flag}=${value}`)
}

/** The optional flags, which a node does not need in order to find its data and its peers. */
function settings(
  version: string,
  unknown: readonly string[],
  { electionMs, quotaBytes }: { electionMs: number; quotaBytes: number },
): Flag[] {
  return [
    ['heartbeat-interval', String(heartbeatMs)],
    ['election-timeout', String(electionMs)],
    ['snapshot-count', String(entriesPerSnapshot)],
    ['auto-compaction-mode', 'periodic'],
    ['auto-compaction-retention', '1h'],
    ['quota-backend-bytes', String(quotaBytes)],
    // etcd's JSON gateway accepts requests from any web page that guesses the port. A page cannot speak gRPC.
    ['enable-grpc-gateway', 'false'],
    ['host-whitelist', loopback],
    ['logger', 'zap'],
    // etcd parses this value as a list of URLs, so a path containing a comma, `%` or `#` would break it. A bare file name
    // is enough, because etcd runs in the node's folder.
    ['log-outputs', nodeLogName],
    ...logRotation(version),
    ...leaseCheckpoints(version, unknown),
  ]
}

/** Whether this etcd rotates its log itself. */
export const rotatesItsLog = (version: string): boolean => isAtLeast(version, '3.5')

function logRotation(version: string): Flag[] {
  if (!rotatesItsLog(version)) return []
  const { megabytes, filesKept } = logLimits
  const limits = { maxsize: megabytes, maxage: 0, maxbackups: filesKept, localtime: false, compress: false }
  return [
    ['enable-log-rotation', 'true'],
    ['log-rotation-config-json', JSON.stringify(limits)],
  ]
}

/** Without lease checkpoints, every leader change resets every hold to its full TTL. */
function leaseCheckpoints(version: string, unknown: readonly string[]): Flag[] {
  if (isAtLeast(version, '3.6')) {
    const gates = ['LeaseCheckpoint', 'LeaseCheckpointPersist'].filter(gate => !unknown.includes(gate))
    return gates.length === 0 ? [] : [['feature-gates', gates.map(gate => `${gate}=true`).join(',')]]
  }
  const persist: Flag[] = isAtLeast(version, '3.5.2')
    ? [['experimental-enable-lease-checkpoint-persist', 'true']]
    : []
  return [['experimental-enable-lease-checkpoint', 'true'], ...persist]
}
