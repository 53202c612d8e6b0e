import type { ClusterHealth } from '#shared/cluster/contract'
import { isMakingRoom } from '#shared/cluster/space-left'
import { useNow } from '../../../ui/use-now'
import { TaskCallout } from '../maintenance/task-callout'

const shownForMs = 30 * 60_000

/** The progress and result of reclaiming space. A failure is shown with its problem under "To do now". */
export function RoomMade({ task }: Pick<ClusterHealth, 'task'>) {
  const now = useNow(60_000)
  const isShown = task && (isMakingRoom(task) || (task.room && now - Date.parse(task.since) < shownForMs))
  return isShown ? <TaskCallout task={task} /> : null
}
