import type { Message } from '#shared/base/message'
import { coded, MessageError } from '#shared/languages/coded'

/**
 * Why the embedded cluster cannot start:
 * - `etcd-missing`: no source provided an etcd; the message lists what was tried and what the user can do;
 * - `etcd-unfit`: etcd is older than the data, or cannot run our nodes; the data is unchanged;
 * - `checksum`: an archive does not match the published one; the message gives both checksums;
 * - `data-folder`: the folder or a file in it cannot be used;
 * - `in-use`: another running application owns the data folder;
 * - `port-taken`: another process is using one of the cluster's saved ports;
 * - `data-lost`: too few nodes have all their data, so none was started;
 * - `not-started`: the nodes ran, but did not reach a quorum.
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

/** The only error that `obtainEtcd` and `startLocalCluster` reject with. Its message is meant for the user. */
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

/** The message of any thrown value. */
export function messageOf(error: unknown): string {
  return error instanceof Error ? error.message : String(error)
}

export function dataFolderFailure(path: string, error: unknown): LocalClusterFailure {
  return new LocalClusterFailure('data-folder', coded.cluster.unusable(path, messageOf(error)), {
    cause: error,
  })
}
