import { create } from 'zustand'
import type { ClusterHealth, ClusterTask, NodePoint } from '#shared/cluster/contract'
import { isCallFailure, terminal } from '../transport'
import { followStates } from './follow-states'

/** This terminal's view of the cluster, kept up to date while it is on screen. */
export interface ClusterStore {
  health: ClusterHealth | undefined
  /** The last hour of history, by node name. */
  history: ReadonlyMap<string, readonly NodePoint[]>
}

export const useCluster = create<ClusterStore>(() => ({ health: undefined, history: new Map() }))

/** The same interval and count as in the terminal's own history. */
const pointEveryMs = 10_000
const pointsKept = 360

export function followCluster(): () => void {
  const stop = followStates(
    signal => {
      void refreshHistory(signal)
      return terminal.cluster.health(undefined, { signal })
    },
    health => useCluster.setState(({ history }) => ({ health, history: withPoints(history, health) })),
  )
  return () => {
    stop()
    useCluster.setState({ health: undefined, history: new Map() })
  }
}

/** Starts a cluster task. The health feed reports its progress. @throws a `CallFailure` */
export async function beginClusterTask(task: ClusterTask): Promise<void> {
  await terminal.cluster.begin(task)
}

/** Stops waiting for a node that was to be started manually. @throws a `CallFailure` */
export async function callOffClusterTask(): Promise<void> {
  await terminal.cluster.callOff({})
}

async function refreshHistory(signal: AbortSignal): Promise<void> {
  try {
    const { nodes } = await terminal.cluster.history(undefined, { signal })
    useCluster.setState({ history: new Map(nodes.map(({ name, points }) => [name, points])) })
  } catch (error) {
    // If the history cannot be loaded, the charts start at the current time. The health feed reports the problem.
    if (!isCallFailure(error) && !signal.aborted) throw error
  }
}

/** Adds a point to each node's history if it is time for a new point. */
export function withPoints(
  history: ClusterStore['history'],
  { at, nodes }: Pick<ClusterHealth, 'at' | 'nodes'>,
): ClusterStore['history'] {
  const next = new Map<string, readonly NodePoint[]>()
  let changed = false
  for (const { name, roundTripMs, fsyncMs, commitMs } of nodes) {
    const points = history.get(name) ?? []
    const last = points.at(-1)
    const isDue = !last || Date.parse(at) - Date.parse(last.at) >= pointEveryMs
    changed ||= isDue
    next.set(name, isDue ? [...points.slice(1 - pointsKept), { at, roundTripMs, fsyncMs, commitMs }] : points)
  }
  return changed ? next : history
}
