import { coded } from '#shared/languages/coded'
import type { Log } from '../../../platform/logging/log'
import { runTool } from '../../../platform/os/run-tool'
import type { ClusterFile } from './cluster-shape'
import { needsNewer, versionOfData } from './data-version'
import { LocalClusterFailure } from './failure'
import { nodeArguments } from './node-arguments'
import type { EtcdBinary } from './obtain/binary'
import { isAtLeast, minorOf, newestKnown } from './obtain/versions'

/**
 * @param data a data folder, or a backup
 * @throws LocalClusterFailure `etcd-unfit` when this etcd is older than the data
 */
export async function refuseOlderEtcd({ path, version }: EtcdBinary, data: string): Promise<void> {
  const needed = await versionOfData(data)
  if (needed && !isAtLeast(version, needed))
    throw needsNewer(data, needed, [coded.cluster.olderThanData(path, version)])
}

/** Matches etcd's error for an unknown flag or feature gate (Go's package flag; etcd, pkg/featuregate/feature_gate.go). */
const complaint = /(?:flag provided but not defined: -+|unrecognized feature gate: )([\w-]+)/

/**
 * If etcd is newer than the known versions, finds the settings and feature gates that it no longer supports. To do so,
 * runs etcd with a node's command line plus `--version`, which makes etcd validate the flags, print its version and exit.
 * @throws LocalClusterFailure `etcd-unfit` if etcd lacks an essential flag
 */
export async function unknownSettings(binary: EtcdBinary, cluster: ClusterFile, log: Log): Promise<string[]> {
  const { path, version } = binary
  const [node] = cluster.nodes
  const unknown: string[] = []
  if (!node || isAtLeast(newestKnown, minorOf(version))) return unknown
  for (;;) {
    const line = nodeArguments(cluster, node, { folder: node.name, version, as: 'member', unknown })
    const name = await runTool(path, [...line, '--version'], { timeoutMs: 10_000 }).then(
      () => undefined,
      (error: Error) => complaint.exec(String(error.cause))?.[1],
    )
    if (name === undefined) return unknown
    if (unknown.includes(name)) throw tooNew(version, name)
    unknown.push(name)
    log.warn(
      { 'event.action': 'etcd-setting-unknown', 'service.version': version },
      `etcd ${version} does not support ${name}; the nodes run without it`,
    )
  }
}

const tooNew = (version: string, flag: string) =>
  new LocalClusterFailure('etcd-unfit', coded.cluster.tooNew(version, flag))
