import { coded } from '#shared/languages/coded'
import { BackupFailure } from '../../cluster/etcd/backup/failure'
import { ClusterFailure } from '../../cluster/etcd/model'

/** Lets the work report whether it is waiting for the folder or for the cluster. */
interface WaitReporter {
  forFolder(): void
  forCluster(): void
}

/**
 * Runs work on a folder, and times out if the folder or the cluster takes too long. Neither a hung disk nor a frozen node
 * reports an error.
 * @param patienceMs the timeout for each operation
 * @throws BackupFailure `silent`; ClusterFailure `unavailable`; and whatever `work` throws
 */
export function whileAnswering<T>(
  folder: string,
  patienceMs: number,
  work: (waiting: WaitReporter) => Promise<T>,
): Promise<T> {
  return new Promise<T>((resolve, reject) => {
    let late: NodeJS.Timeout | undefined
    const waitFor = (failure: Error) => () => {
      clearTimeout(late)
      late = setTimeout(() => reject(failure), patienceMs)
    }
    const forFolder = waitFor(new BackupFailure('silent', coded.cluster.silent(folder)))
    const forCluster = waitFor(new ClusterFailure('unavailable', coded.cluster.clusterSilent()))
    forFolder()
    work({ forFolder, forCluster })
      .finally(() => clearTimeout(late))
      .then(resolve, reject)
  })
}
