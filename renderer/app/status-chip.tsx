import { Popover } from '@base-ui/react/popover'
import { CircleAlert, TriangleAlert } from 'lucide-react'
import { lacksThirdVoter } from '#shared/computers/topology'
import { mayCall } from '#shared/users/roles'
import { useToDo } from '../features/cluster/health/use-to-do'
import { holdersOf } from '../features/computers/holders'
import { useComputers } from '../stores/computers'
import { useUser } from '../stores/session'
import { useTimeZone } from '../stores/terminal'
import { Dot, type Tone } from '../ui/chip'
import { classes } from '../ui/classes'
import { clockTime } from '../ui/dates'
import { floatingLook } from '../ui/floating-look'
import { loadedLater, Nothing } from '../ui/loaded-later'
import { appText } from '../ui/text'
import { type ClusterState, useClusterState } from './cluster-state'
import { NodesPanel } from './nodes-panel'

const ReadyButton = loadedLater(
  'ReadyButton',
  () => import('../features/cluster/readiness/ready-button'),
  Nothing,
)

/** Offers managers and admins the readiness check, which is run before the doors open. */
function ReadyFooter() {
  if (!mayCall('manager', useUser()?.role)) return null
  return (
    <div className="flex min-h-14 items-center justify-end border-line border-t px-4">
      <ReadyButton />
    </div>
  )
}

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

/** Shows whether the till can sell, next to a dot for each node. Pressing it shows more details. */
export function StatusChip() {
  const state = useClusterState()
  const topology = useComputers(known => known.topology)
  const holders = holdersOf(topology)
  const isShort = lacksThirdVoter(topology?.computers)
  const { tone, box } = looks[state.is]
  // Only admins see node details and timings, since only they can act on them.
  const isAdmin = mayCall('admin', useUser()?.role)
  const toDo = useToDo()
  const nodes = state.is !== 'selling' ? [] : holders.length > 0 ? holders : state.status.nodes
  // Selling works, but is at risk.
  const isWarned = state.is === 'selling' && toDo.length > 0
  // Green dots alone would suggest that all is well.
  const dots = isWarned && nodes.every(node => node.answers) ? [] : nodes
  const computers =
    holders.length > 1 &&
    appText.chip.computers(holders.filter(({ answers }) => answers).length, isShort ? 3 : holders.length)
  const adminWarning =
    (toDo.some(({ is }) => is === 'computers') && computers) || appText.chip.issues(toDo.length)
  const warning = isAdmin ? adminWarning : appText.chip.tell
  const says = isWarned ? warning : stateText(state)
  // An admin has the most screens, which leave no room for good news in a narrow window.
  const isHealthy = state.is === 'selling' && !isWarned
  const label = `${appText.chip.label}: ${says}${computers && says !== computers ? `, ${computers}` : ''}`
  return (
    <Popover.Root>
      <Popover.Trigger
        aria-label={isWarned ? `${label}. ${appText.nodes.warnings}` : label}
        className={classes(
          'flex h-7 min-w-0 items-center gap-1.5 whitespace-nowrap rounded-full border px-2.5 text-meta font-[550] transition-colors',
          isWarned ? looks.stale.box : box,
        )}
      >
        {tone === 'danger' ? (
          <TriangleAlert size={14} aria-hidden className="shrink-0" />
        ) : (
          <span className="flex gap-0.5">
            {dots.map(node => (
              <Dot key={'id' in node ? String(node.id) : node.name} tone={node.answers ? 'ok' : 'danger'} />
            ))}
            {dots.length === 0 && <Dot tone={isWarned ? 'warn' : tone} />}
          </span>
        )}
        <span className={classes('truncate', isAdmin && isHealthy && 'narrow:hidden')}>{says}</span>
        {isWarned && <CircleAlert size={14} aria-hidden className="narrow:hidden" />}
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

function stateText({ is }: ClusterState): string {
  if (is === 'disconnected') return appText.chip.disconnected
  return is === 'unknown' ? '…' : appText.phase[is]
}

/** The till's state, in wording suitable for cashiers. */
function WellPanel({ state, isWarned }: { state: ClusterState; isWarned: boolean }) {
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
