import { useEffect, useState } from 'react'
import type { DiskPhase } from '#shared/base/stopped-phases'
import type { TerminalStatus } from '#shared/base/system-contract'
import { majorityOf } from '#shared/cluster/quorum'
import { missingIn } from '../features/computers/holders'
import { useStandstill } from '../features/computers/standstill/use-standstill'
import { useComputers } from '../stores/computers'
import { useSecondCluster } from '../stores/second-cluster'
import { useUser } from '../stores/session'
import { useTerminal, useTimeZone } from '../stores/terminal'
import { terminal } from '../transport'
import { trainingId } from '../transport/training-memory'
import { Banner } from '../ui/banner'
import { Button } from '../ui/button'
import { clockTime } from '../ui/dates'
import { FailureCallout } from '../ui/failure-callout'
import { loadedLater, Nothing } from '../ui/loaded-later'
import { appText, listOf } from '../ui/text'
import { useAction } from '../ui/use-action'
import { answering, useClusterState } from './cluster-state'

const StopBanner = loadedLater(
  'StopBanner',
  () => import('../features/computers/standstill/stop-notice'),
  Nothing,
)

const DateBanner = loadedLater('DateBanner', () => import('../features/cluster/health/date-banner'), Nothing)

const PackHint = trainingId
  ? Nothing
  : loadedLater('PackHint', () => import('../features/packs/saved-packs'), Nothing)

const SecondClusterWarning = loadedLater(
  'SecondClusterWarning',
  () => import('../features/computers/second-cluster/warning'),
  Nothing,
)

/** Shown whatever the state of this till, and on stations too. */
export function SecondClusterBanner({ isAtStation = false }: { isAtStation?: boolean }) {
  return useSecondCluster() && <SecondClusterWarning isAtStation={isAtStation} />
}

/** The banners under the top bar and above the sign-in page. */
export const Banners = () => (
  <>
    <SecondClusterBanner />
    <OwnProblem />
  </>
)

/** Shows this till's most serious current problem, if any. Any other problems are consequences of it. */
function OwnProblem() {
  const state = useClusterState()
  const standstill = useStandstill()
  const isStarting = useComputers(({ topology }) => topology?.stop?.is === 'starting')
  if (standstill && state.is !== 'disconnected')
    return (
      <StopBanner {...standstill}>
        <PackHint />
      </StopBanner>
    )
  switch (state.is) {
    case 'disconnected':
      return <Disconnected since={state.since} />
    case 'kept-out':
      return <ShutOut since={state.status.since} />
    case 'no-quorum':
    case 'full':
      if (state.status.isMakingRoom) return <Stopped why="making-room" status={state.status} />
      if (state.is === 'full') return <Stopped why="full" status={state.status} />
      return !isStarting && <NoQuorum status={state.status} />
    case 'corrupt':
    case 'refused':
    case 'disk-full':
    case 'disk-failed':
    case 'recovering':
      return <Stopped why={state.is} status={state.status} />
    case 'stale':
      return <Stale status={state.status} />
    case 'selling':
    case 'electing':
      if (state.status.dateDoubt) return <DateBanner doubt={state.status.dateDoubt} status={state.status} />
      return <Clocks deviations={state.status.clockDeviations} />
    default:
      return null
  }
}

/** Smaller clock errors are shown only to admins. */
const wrongClockMs = 2 * 60_000

/** Warns that this till's clock is or may be wrong, since its cashier is best placed to fix it. */
function Clocks({ deviations: all }: { deviations: TerminalStatus['clockDeviations'] }) {
  const deviations = all.filter(({ aheadMs }) => Math.abs(aheadMs) >= wrongClockMs)
  const ownId = useTerminal(state => state.welcome?.terminalId)
  const text = appText.clocks
  const own = deviations.find(({ terminalId }) => terminalId === ownId)
  if (own)
    return (
      <Banner tone="warn" title={text.own(own.aheadMs)}>
        {text.ownNext}
      </Banner>
    )
  const other = deviations.find(({ isSure }) => !isSure)
  if (!other) return null
  return (
    <Banner tone="warn" title={text.differ(other.terminalId, other.aheadMs)}>
      {text.differNext}
    </Banner>
  )
}

/** A reloaded window reconnects almost immediately. Such a brief outage does not justify a banner that shifts the layout. */
const blinkMs = 600

function Disconnected({ since }: { since: number }) {
  const timeZone = useTimeZone()
  const [isBlink, setIsBlink] = useState(true)
  useEffect(() => {
    const timer = setTimeout(() => setIsBlink(false), Math.max(0, since + blinkMs - Date.now()))
    return () => clearTimeout(timer)
  }, [since])
  if (isBlink) return null
  const text = appText.disconnected
  return (
    <Banner tone="danger" title={text.title}>
      {text.body(clockTime(since, timeZone))} {text.hint}
    </Banner>
  )
}

function NoQuorum({ status }: { status: TerminalStatus }) {
  const timeZone = useTimeZone()
  const text = appText.noQuorum
  const { answering: up, all } = answering(status)
  // When the venue's computers form the cluster, the topology already reports when too few are on. It is also quicker to
  // detect that a computer is back.
  const shared = useComputers(({ topology }) => (topology?.isShared ? topology : undefined))
  // Node health is polled less often than the test write is made, so failed nodes may still look healthy.
  const isShort = !shared && up < Math.max(1, majorityOf(all))
  const ownId = useTerminal(state => state.welcome?.terminalId)
  // Node names and counts are only useful to an admin.
  const isAdmin = useUser()?.role === 'admin'
  const tooFew = isAdmin ? text.title(up, all) : text.unreachable
  const runner = status.nodesAt
  if (!shared && runner && up === 0 && runner.terminalId !== ownId)
    return (
      <Banner tone="danger" title={runner.isClosed ? text.closed(runner.terminalId) : tooFew}>
        {text.since(clockTime(status.since, timeZone))}{' '}
        {runner.isClosed ? text.startAgain(runner.terminalId) : text.runsAt(runner.terminalId)} {text.resumes}
        <PackHint />
      </Banner>
    )
  const missing = shared
    ? missingIn(shared)
    : status.nodes
        .filter(node => isAdmin && !node.answers)
        .map(node => node.name)
        .sort()
  return (
    <Banner tone="danger" title={isShort ? tooFew : text.titleUnconfirmed}>
      {text.since(clockTime(status.since, timeZone))}{' '}
      {missing.length > 0 && (
        <>
          {text.missing} <strong className="font-semibold text-ink">{listOf(missing)}</strong>.{' '}
        </>
      )}
      {isAdmin && isShort && all > 0 && `${text.needed(majorityOf(all))} `}
      {up > 0 && text.promise}
      <PackHint />
    </Banner>
  )
}

const startAgain = async () => void (await terminal.access.startAgain())

/** An admin revoked this till's invitation. After a restart, the till asks for a new one. */
function ShutOut({ since }: { since: string }) {
  const timeZone = useTimeZone()
  const { state, busy, run } = useAction(startAgain)
  const { title, body, enter } = appText.shutOut
  const enterCode = (
    <Button busy={busy} onClick={() => void run()}>
      {enter}
    </Button>
  )
  return (
    <Banner tone="danger" title={title} actions={enterCode}>
      {body(clockTime(since, timeZone))}
      <FailureCallout state={state} />
    </Banner>
  )
}

/** A banner for outages that can be explained without node details. */
function Stopped({
  why,
  status,
}: {
  why: 'full' | 'corrupt' | 'refused' | 'recovering' | 'making-room' | DiskPhase
  status: TerminalStatus
}) {
  const timeZone = useTimeZone()
  const { title, body } = appText[why]
  const since = clockTime(status.since, timeZone)
  return (
    <Banner tone={why === 'recovering' || why === 'making-room' ? 'warn' : 'danger'} title={title}>
      {body(status.wasStoppedAtStart ? appText.atLeast(since) : since)}
    </Banner>
  )
}

function Stale({ status }: { status: TerminalStatus }) {
  const timeZone = useTimeZone()
  const text = appText.stale
  return (
    <Banner tone="warn" title={text.title}>
      {status.syncedAt ? text.body(clockTime(status.syncedAt, timeZone)) : text.bodyUnknown}
    </Banner>
  )
}
