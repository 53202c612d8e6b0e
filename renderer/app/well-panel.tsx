import { Popover } from '@base-ui/react/popover'
import { useTimeZone } from '../stores/terminal'
import { clockTime } from '../ui/dates'
import { appText } from '../ui/text'
import type { ClusterState } from './cluster-state'

/** The till's state, in wording suitable for cashiers. */
export function WellPanel({ state, isWarned }: { state: ClusterState; isWarned: boolean }) {
  const timeZone = useTimeZone()
  const syncedAt = 'status' in state ? state.status.syncedAt : undefined
  const text = appText.well
  return (
    <>
      <Popover.Title className="border-line border-b px-4 py-3 text-panel">{text.title}</Popover.Title>
      <p className="px-4 py-3">
        {state.is !== 'selling' ? text.stopped : isWarned ? text.warned : text.well}
        {syncedAt && (
          <span className="block pt-1 text-ink-faint text-meta">
            {appText.nodes.synced} {clockTime(syncedAt, timeZone)}
          </span>
        )}
      </p>
    </>
  )
}
