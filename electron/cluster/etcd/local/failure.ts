import type { Message } from '#shared/base/message'
import { coded, MessageError } from '#shared/languages/coded'

/**
 * Why the embedded cluster cannot be had:
 * - `etcd-missing`: no source gave an etcd; the message lists what was tried and what a person can do;
 * - `etcd-unfit`: etcd is older than the data, or cannot run our nodes; the data is as it was;
 * - `checksum`: an archive is not the one that was published; both sums are in the message;
 * - `data-folder`: the folder or a file in it cannot be used;
 * - `in-use`: another running application owns the data folder;
 * - `port-taken`: one of the cluster's kept ports is held by another process;
 * - `data-lost`: too few nodes have all their data, so none was started;
 * - `not-started`: the nodes ran, but no quorum answered.
 */
export type LocalClusterReason =
  | 'etcd-missing'
  | 'etcd-unfit'
  | 'checksum'
  | 'data-folder'
  | 'in-use'
  | 'port-taken'
  | 'data-lost'
  | 'not-started'

/** Everything `obtainEtcd` and `startLocalCluster` reject with; the message is a sentence for a person. */
export class LocalClusterFailure extends MessageError {
  override readonly name = 'LocalClusterFailure'
  constructor(
    readonly reason: LocalClusterReason,
    message: Message,
    options?: ErrorOptions,
  ) {
    super(message, options)
  }
}

/** The text of anything that was thrown. */
export function messageOf(error: unknown): string {
  return error instanceof Error ? error.message : String(error)
}

export function dataFolderFailure(path: string, error: unknown): LocalClusterFailure {
  return new LocalClusterFailure('data-folder', coded.cluster.unusable(path, messageOf(error)), {
    cause: error,
  })
}
