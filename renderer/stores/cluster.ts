import { create } from 'zustand'
import type { ClusterHealth, ClusterTask, HistoryPoint } from '#shared/cluster/contract'
import { withPoints } from '#shared/cluster/history'
import type { MailList } from '#shared/mail/contract'
import { terminal } from '../transport'
import { allOf } from './follow-feed'
import { followStates } from './follow-states'

/** What an admin sees of the cluster. Empty for other users. */
interface ClusterStore {
  health?: ClusterHealth
  /** Why sending emails is paused, if it is. */
  mailStop?: MailList['stop']
  /** The last hour, oldest first. */
  history: readonly HistoryPoint[]
}

export const useCluster = create<ClusterStore>(() => ({ history: [] }))

/** Follows what the top bar needs on every screen. */
export const followHealth = (): (() => void) =>
  allOf([
    followStates(
      signal => terminal.cluster.health(undefined, { signal }),
      health => useCluster.setState({ health }),
    ),
    followStates(
      signal => terminal.mail.outbox({}, { signal }),
      ({ stop }) => useCluster.setState({ mailStop: stop }),
    ),
    () => useCluster.setState({ history: [] }, true),
  ])

/** Follows the history, which also makes the till update the health every second. */
export const followClosely = (): (() => void) =>
  followStates(
    signal => {
      // A restarted till counts its slots afresh.
      useCluster.setState({ history: [] })
      return terminal.cluster.history(undefined, { signal })
    },
    ({ points }) => useCluster.setState(({ history }) => ({ history: withPoints(history, points) })),
  )

/** Starts a cluster task. The health feed reports its progress. @throws a `CallFailure` */
export async function beginClusterTask(task: ClusterTask): Promise<void> {
  await terminal.cluster.begin(task)
}

/** Stops waiting for a node that was to be started manually. @throws a `CallFailure` */
export async function callOffClusterTask(): Promise<void> {
  await terminal.cluster.callOff({})
}
