import type { ClusterHealth } from '#shared/cluster/contract'
import { useNow } from '../../../ui/use-now'
import { TaskCallout } from '../maintenance/task-callout'

const shownForMs = 30 * 60_000

/** The result of making room, because its row under "To do now" goes away with the problem. */
export function RoomMade({ task }: Pick<ClusterHealth, 'task'>) {
  const now = useNow(60_000)
  return task?.room && now - Date.parse(task.since) < shownForMs ? <TaskCallout task={task} /> : null
}
