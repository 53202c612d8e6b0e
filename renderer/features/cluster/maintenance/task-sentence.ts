import type { TaskState } from '#shared/cluster/contract'
import { worded } from '../../../ui/text'
import { maintenanceText } from '../../../ui/text/later'

/** The longest that a cashier should have to wait for a leader election. */
const longPauseMs = 5_000

/** A task's current step, or its outcome. */
export function taskSentence({ phase, step, pauseMs, room, problem }: TaskState): string {
  if (phase === 'running') return step ? maintenanceText.steps[step.is](step.node ?? '', step.version) : ''
  if (phase === 'failed') return worded(problem ?? '')
  if (room) return maintenanceText.room(room.freedBytes, room.usedBytes, room.quotaBytes, room.isRaised)
  return pauseMs === undefined ? '' : maintenanceText.pause(pauseMs, pauseMs < longPauseMs)
}
