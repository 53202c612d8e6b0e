import type { LocalCluster } from './start-cluster'

/** A cluster that can be restarted while callers keep the same object. */
export interface RestartableCluster extends LocalCluster {
  /** Works even after a failed start. @throws LocalClusterFailure */
  restart(): Promise<void>
}

/** @param start called for each start. @throws LocalClusterFailure */
export async function startRestartable(start: () => Promise<LocalCluster>): Promise<RestartableCluster> {
  let now = await start()
  return {
    get undone() {
      return now.undone
    },
    get endpoints() {
      return now.endpoints
    },
    get nodes() {
      return now.nodes
    },
    get leftOut() {
      return now.leftOut
    },
    stopNode: name => now.stopNode(name),
    startNode: name => now.startNode(name),
    addNode: () => now.addNode(),
    counts: name => now.counts(name),
    dropNode: name => now.dropNode(name),
    stop: () => now.stop(),
    async restart() {
      await now.stop()
      now = await start()
    },
  }
}
