import type { ClusterHealth } from './contract'

/** With space left for fewer days, an admin should act this week. */
const fewDays = 14
/** After some days of watching, the pace is more than one rush, and the warning comes half a year ahead. */
const steady = { seenMs: 3 * 86_400_000, days: 180 }

/** For how many days the space lasts at the pace that was seen; undefined if that is not known. */
export function spaceLeft(space: ClusterHealth['space']) {
  const { usedBytes, fileBytes = 0, quotaBytes, growthPerDayBytes, seenMs } = space
  if (usedBytes === undefined || quotaBytes === undefined || growthPerDayBytes === undefined) return undefined
  const days =
    growthPerDayBytes > 0
      ? Math.max(0, Math.floor((quotaBytes - Math.max(usedBytes, fileBytes)) / growthPerDayBytes))
      : Number.POSITIVE_INFINITY
  const isSteady = seenMs >= steady.seenMs
  return { days, isSteady, isShort: days < (isSteady ? steady.days : fewDays) }
}

/** What an order of four tickets takes on a node, with its places and records. */
const orderBytes = 5_700

/** How many orders fit into this much space, to two digits. */
export const ordersIn = (bytes: number): number => Number(Math.floor(bytes / orderBytes).toPrecision(2))

/** The share of the limit that is free, if it is little. etcd counts its file, however little of it is in use. */
export function littleLeft({ usedBytes = 0, fileBytes = usedBytes, quotaBytes }: ClusterHealth['space']) {
  const share = quotaBytes === undefined ? 1 : Math.max(0, 1 - fileBytes / quotaBytes)
  return share < 0.2 ? share : undefined
}

export const isMakingRoom = (task: ClusterHealth['task']): boolean =>
  task?.task.task === 'make-room' && task.phase === 'running'

/** The node that a task has silenced on purpose. */
export function pausingIn(task: ClusterHealth['task']): string | undefined {
  const step = task?.phase === 'running' ? task.step : undefined
  return step && ['defragmenting', 'enlarging', 'leaving'].includes(step.is) ? step.node : undefined
}
