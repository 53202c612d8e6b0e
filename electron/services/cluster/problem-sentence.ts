import { ClusterFailure } from '../../cluster/model'

/** What an admin sees when a task fails. etcd's own message is in the log. */
export function problemSentence(error: unknown): string {
  if (!(error instanceof ClusterFailure)) return error instanceof Error ? error.message : String(error)
  switch (error.reason) {
    case 'no-space':
      return 'The cluster is full. Make room first.'
    case 'corrupt':
      return 'The data of a node is damaged. Replace that node first.'
    case 'permission-denied':
      return 'The cluster does not let this till’s user do that. Ask whoever runs the cluster.'
    default:
      return error.kind === 'refused'
        ? `The cluster refused: ${error.message}.`
        : 'Too few nodes answered in time. Check under Health that all of them answer, then try again.'
  }
}
