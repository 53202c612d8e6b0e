import type { ClusterHealth } from './contract'

/** If space will run out in fewer days than this, an admin should act this week. */
const fewDays = 14
/** After a few days of observation, the growth rate reflects more than a single rush, so warn six months ahead. */
const steady = { seenMs: 3 * 86_400_000, days: 180 }

/** How many days the space will last at the observed growth rate; undefined if unknown. */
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

/** The space that a four-ticket order uses on a node, including its places and records. */
const orderBytes = 5_700

/** How many orders fit into this much space, to two significant figures. */
export const ordersIn = (bytes: number): number => Number(Math.floor(bytes / orderBytes).toPrecision(2))

/** The free fraction of the quota, if space is running low. etcd counts the whole file, however little of it is in use. */
export function littleLeft({ usedBytes = 0, fileBytes = usedBytes, quotaBytes }: ClusterHealth['space']) {
  const share = quotaBytes === undefined ? 1 : Math.max(0, 1 - fileBytes / quotaBytes)
  return share < 0.2 ? share : undefined
}

export const isMakingRoom = (task: ClusterHealth['task']): boolean =>
  task?.task.task === 'make-room' && task.phase === 'running'

/** The node that a task has deliberately paused. */
export function pausingIn(task: ClusterHealth['task']): string | undefined {
  const step = task?.phase === 'running' ? task.step : undefined
  return step && ['defragmenting', 'enlarging', 'leaving'].includes(step.is) ? step.node : undefined
}
