import type { Message } from '#shared/base/message'
import { coded, messageIn } from '#shared/languages/coded'
import { ClusterFailure } from '../../cluster/etcd/model'

/** What an admin sees when a task fails. etcd's own message is in the log. */
export function problemSentence(error: unknown): Message {
  if (!(error instanceof ClusterFailure)) return messageIn(error)
  switch (error.reason) {
    case 'no-space':
      return coded.cluster.full()
    case 'corrupt':
      return coded.cluster.someNodeDamaged()
    case 'permission-denied':
      return coded.cluster.denied()
    default:
      return error.kind === 'refused' ? coded.cluster.refused(error.message) : coded.cluster.tooFewInTime()
  }
}
