import { Popover } from '@base-ui/react/popover'
import { CircleAlert, TriangleAlert } from 'lucide-react'
import { isDiskPhase } from '#shared/base/stopped-phases'
import { lacksThirdVoter } from '#shared/computers/house'
import { mayCall } from '#shared/users/roles'
import { warningsOf } from '../features/cluster/alerts/warnings'
import { type Holder, holdersOf } from '../features/computers/holders'
import { useComputers } from '../stores/computers'
import { useMissing } from '../stores/missing'
import { useUser } from '../stores/session'
import { Dot, type Tone } from '../ui/chip'
import { classes } from '../ui/classes'
import { floatingLook } from '../ui/floating-look'
import { appText } from '../ui/text'
import { answering, type ClusterState, useClusterState } from './cluster-state'
import { NodesPanel } from './nodes-panel'
import { ReadyFooter } from './ready-footer'
import { WellPanel } from './well-panel'

const stopped = { tone: 'danger', box: 'border-danger-fill bg-danger-fill text-on-accent' } as const

const looks: Record<ClusterState['is'], { tone: Tone; box: string }> = {
  selling: { tone: 'ok', box: 'border-line-strong bg-surface text-ink-soft hover:bg-hover' },
  unknown: { tone: 'neutral', box: 'border-line-strong bg-surface text-ink-soft' },
  starting: { tone: 'accent', box: 'border-accent-line bg-accent-soft text-accent' },
  electing: { tone: 'warn', box: 'border-warn-line bg-warn-soft text-warn' },
  stale: { tone: 'warn', box: 'border-warn-line bg-warn-soft text-warn' },
  recovering: { tone: 'warn', box: 'border-warn-line bg-warn-soft text-warn' },
  'kept-out': stopped,
  'no-quorum': stopped,
  full: stopped,
  corrupt: stopped,
  refused: stopped,
  'disk-full': stopped,
  'disk-failed': stopped,
  disconnected: stopped,
}

/** The cluster's state in a few words; pressing it lists the nodes. */
export function StatusChip() {
  const state = useClusterState()
  const house = useComputers(known => known.house)
  const holders = holdersOf(house)
  const isShort = lacksThirdVoter(house?.computers)
  const { tone, box } = looks[state.is]
  // Only admins see nodes and milliseconds, since only they can act on them.
  const isAdmin = mayCall('admin', useUser()?.role)
  const isIncomplete = useMissing(
    ({ sales, conflicts, tills }) => sales.length + conflicts.length + tills.length > 0,
  )
  // Selling works, but is at risk.
  const isWarned =
    state.is === 'selling' &&
    ((isIncomplete && !isAdmin) ||
      isShort ||
      (holders.length > 0 ? holders : state.status.nodes).some(node => !node.answers) ||
      warningsOf(state.status).length > 0)
  const says =
    isAdmin || state.is !== 'selling'
      ? chipText(state, holders, isShort ? 3 : holders.length)
      : isWarned
        ? appText.chip.tell
        : appText.chip.well
  const label = `${appText.chip.label}: ${says}`
  return (
    <Popover.Root>
      <Popover.Trigger
        aria-label={isWarned ? `${label}. ${appText.nodes.warnings}` : label}
        className={classes(
          'flex h-7 items-center gap-1.5 whitespace-nowrap rounded-full border px-2.5 text-meta font-[550] transition-colors',
          box,
        )}
      >
        {tone === 'danger' ? (
          <TriangleAlert size={14} aria-hidden />
        ) : isWarned ? (
          <CircleAlert size={14} aria-hidden className="text-warn" />
        ) : (
          <Dot tone={tone} />
        )}
        {says}
      </Popover.Trigger>
      <Popover.Portal>
        <Popover.Positioner align="end" sideOffset={6} className="z-20">
          <Popover.Popup className={classes(floatingLook, 'w-88')}>
            {isAdmin ? <NodesPanel state={state} /> : <WellPanel state={state} isWarned={isWarned} />}
            <ReadyFooter />
          </Popover.Popup>
        </Popover.Positioner>
      </Popover.Portal>
    </Popover.Root>
  )
}

function chipText(state: ClusterState, holders: readonly Holder[], wanted: number): string {
  if (state.is === 'disconnected') return appText.chip.disconnected
  if (state.is === 'unknown') return '…'
  // These are no matter of the nodes.
  if (isDiskPhase(state.is) || state.is === 'recovering') return appText.phase[state.is]
  // The top bar has no room for more beside the computers.
  if (holders.length > 1)
    return state.is === 'selling'
      ? appText.chip.computers(holders.filter(({ answers }) => answers).length, wanted)
      : appText.phase[state.is]
  const { status } = state
  const { answering: up, all } = answering(status)
  const parts = all === 0 ? [] : [appText.chip.nodes(up, all)]
  if (state.is !== 'selling') parts.push(appText.phase[state.is])
  else if (status.confirmMs !== undefined) parts.push(appText.chip.confirmation(status.confirmMs))
  return parts.join(' · ') || appText.phase[state.is]
}
