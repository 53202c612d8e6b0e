import type { Log } from '../../../platform/logging/log'

/** Tracks the id of the responding cluster, and notifies listeners when it changes. */
export function clusterIdentity(log: Log) {
  const listeners = new Set<(clusterId: string) => void>()
  let known: string | undefined
  return {
    /** Call this for every response. */
    saw(clusterId: string): void {
      const before = known
      known = clusterId
      if (before === undefined || before === clusterId) return
      log.warn(
        { 'event.action': 'etcd-cluster-changed', 'etcd.cluster_id': clusterId },
        'Another cluster answers',
      )
      for (const listener of [...listeners]) listener(clusterId)
    },
    onChanged(listener: (clusterId: string) => void): () => void {
      listeners.add(listener)
      return () => void listeners.delete(listener)
    },
  }
}
