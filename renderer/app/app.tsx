import { CSPProvider } from '@base-ui/react/csp-provider'
import { Suspense } from 'react'
import { Router, useLocation } from 'wouter'
import { useHashLocation } from 'wouter/use-hash-location'
import type { TerminalStatus } from '#shared/base/system-contract'
import { isDown } from '#shared/packs/pack'
import { Features, useDeclared } from '../declared/features'
import { Slot } from '../declared/slot'
import { useStandstill } from '../features/computers/standstill/use-standstill'
import { SignInScreen } from '../features/users/sign-in/sign-in-screen'
import { useComputers } from '../stores/computers'
import { useRestoreGuide } from '../stores/restore-guide'
import { useIsChoosingCluster } from '../stores/second-cluster'
import { useSession } from '../stores/session'
import { useTerminal } from '../stores/terminal'
import { hasAccess, useConnection } from '../transport'
import { trainingId } from '../transport/training-memory'
import { loadedLater, Nothing } from '../ui/loaded-later'
import { Banners, SecondClusterBanner } from './banners'
import { ErrorBoundary } from './error-boundary'
import { features } from './features'
import { OverlayForAnybody } from './keys/overlays'
import { Connecting, WrongAddress } from './plain-pages'
import { Shell } from './shell'
import { StartingScreen } from './starting-screen'

/** Only needed when a venue is first set up. */
const FirstStartScreen = loadedLater(
  'FirstStartScreen',
  () => import('../features/settings/first-start/first-start-screen'),
  Nothing,
)

/** Loaded on demand, because it is rarely needed and pulls in the forms from the cluster screens. */
const KeptOutScreen = loadedLater(
  'KeptOutScreen',
  () => import('../features/tills/kept-out/kept-out-screen'),
  Nothing,
)

/** Loaded on demand, because it is very rarely needed. */
const RescueScreen = loadedLater(
  'RescueScreen',
  () => import('../features/backups/rescue/rescue-screen'),
  Nothing,
)

const RestoreGuide = loadedLater(
  'RestoreGuide',
  () => import('../features/backups/guide/restore-guide'),
  Nothing,
)

const StopScreen = loadedLater(
  'StopScreen',
  () => import('../features/computers/standstill/stop-notice'),
  Nothing,
)

const RepairScreen = loadedLater(
  'RepairScreen',
  () => import('../features/computers/standstill/repair-screen'),
  Nothing,
)

const SecondClusterScreen = loadedLater(
  'SecondClusterScreen',
  () => import('../features/computers/second-cluster/choice-screen'),
  Nothing,
)

const ClosingQuestion = loadedLater('ClosingQuestion', () => import('./closing/closing-question'), Nothing)

const SavedPacks = loadedLater('SavedPacks', () => import('../features/packs/saved-packs'), Nothing)

/** Overlays the current screen while the till's cluster is unavailable. */
function WhileDown() {
  const topology = useComputers(state => state.topology)
  const station = useStation()
  return useTerminal(state => isDown(state.status, topology)) && !station && <SavedPacks />
}

/** In training mode, render nothing until the training indicator has loaded. */
const TrainingFrame = loadedLater(
  'TrainingFrame',
  () => import('../features/training/training-frame'),
  Nothing,
)

/** The root component. Renders the shell with its screens, or a screen that precedes them, such as sign-in. */
export function App() {
  const page = hasAccess() ? <Gate /> : <WrongAddress why="noKey" />
  return (
    <CSPProvider disableStyleElements>
      <Router hook={useHashAddress}>
        <Features value={features}>
          <ErrorBoundary>
            {trainingId ? <TrainingFrame>{page}</TrainingFrame> : page}
            {!trainingId && <WhileDown />}
          </ErrorBoundary>
        </Features>
      </Router>
    </CSPProvider>
  )
}

function useStation() {
  const [address] = useLocation()
  return useDeclared('stations').find(({ path }) => path === address)
}

/** Chooses what to show based on the connection, terminal and session state. */
function Gate() {
  const isForeign = useConnection(state => state.status === 'connecting' && state.isForeign)
  const session = useSession()
  // The rest of the status changes every few seconds, and would render the whole screen again.
  const closing = useTerminal(state => state.status?.closing)
  const welcome = useTerminal(state => state.welcome)
  const { guide } = useRestoreGuide()
  const isRepairing = useComputers(({ topology, repair }) => repair !== null && topology?.stop !== undefined)
  const isChoosing = useIsChoosingCluster()
  const station = useStation()

  if (isForeign) return <WrongAddress why="foreignKey" />
  const question = closing && <ClosingQuestion tills={closing} />
  if (guide && !isChoosing && session.status !== 'unknown') return question || <RestoreGuide {...guide} />
  if (station)
    return (
      question || (
        <Suspense>
          <div className="flex h-full flex-col">
            <SecondClusterBanner isAtStation />
            <div className="min-h-0 grow">
              <station.Component />
            </div>
          </div>
          <OverlayForAnybody />
        </Suspense>
      )
    )
  if (session.status === 'signed-in' && welcome && !isRepairing && !isChoosing)
    return (
      <>
        <Shell key={session.user.username} user={session.user} />
        {question}
      </>
    )
  // Render only the prompt here, so that no sign-in field steals the focus.
  if (question) return question
  return (
    <>
      {isChoosing ? <SecondClusterScreen /> : isRepairing ? <RepairScreen /> : <BeforeSignIn />}
      <Slot name="signed-out" />
      <OverlayForAnybody />
    </>
  )
}

function BeforeSignIn() {
  const connecting = useConnection(state => state.status !== 'connected')
  const session = useSession()
  const status = useTerminal(state => state.status)
  const welcome = useTerminal(state => state.welcome)
  if (!welcome || session.status === 'unknown') {
    if (connecting && !status) return <Connecting />
    if (status?.notStarted !== undefined) return <RescueScreen why={status.notStarted} />
    return <NotStarted status={status} />
  }
  return (
    <div className="flex h-full flex-col">
      <Banners />
      {welcome.empty ? <FirstStartScreen /> : <SignInScreen />}
    </div>
  )
}

function NotStarted({ status }: { status: TerminalStatus | undefined }) {
  const standstill = useStandstill()
  const isShared = useComputers(({ topology }) => topology?.isShared && topology.stop !== undefined)
  if (status?.phase !== 'kept-out' || isShared)
    return standstill ? <StopScreen {...standstill} /> : <StartingScreen />
  return (
    <div className="flex h-full flex-col">
      {standstill && <Banners />}
      <KeptOutScreen status={status} />
    </div>
  )
}

/**
 * Keeps both the path and the query after the `#`, as in `#/reports/by-event?period=today`. The router's own hook puts
 * the query before the `#`, where it would persist across screens.
 */
function useHashAddress(): [string, typeof navigate] {
  const [whole] = useHashLocation()
  return [whole.split('?')[0] ?? '/', navigate]
}
useHashAddress.hrefs = (href: string) => `#${href}`
useHashAddress.searchHook = () => useHashLocation()[0].split('?')[1] ?? ''

function navigate(
  to: string,
  { replace = false, state = null }: { replace?: boolean; state?: unknown } = {},
): void {
  const oldURL = window.location.href
  window.history[replace ? 'replaceState' : 'pushState'](state, '', `#${to}`)
  window.dispatchEvent(new HashChangeEvent('hashchange', { oldURL, newURL: window.location.href }))
}
