import { CSPProvider } from '@base-ui/react/csp-provider'
import { lazy, Suspense } from 'react'
import { Router } from 'wouter'
import { Features } from '../declared/features'
import { SignInScreen } from '../features/users/sign-in/sign-in-screen'
import { useSession } from '../stores/session'
import { useTerminal } from '../stores/terminal'
import { hasAccess, useConnection } from '../transport'
import { trainingId } from '../transport/training-memory'
import { loadedLater } from '../ui/loaded-later'
import { Banners } from './banners'
import { ErrorBoundary } from './error-boundary'
import { features } from './features'
import { useHashAddress } from './hash-address'
import { Connecting, WrongAddress } from './plain-pages'
import { Shell } from './shell'
import { StartingScreen } from './starting-screen'

/** Needed once in the life of a house. */
const FirstStartScreen = lazy(async () => ({
  default: (await import('../features/settings/first-start/first-start-screen')).FirstStartScreen,
}))

/** Seldom needed, and it pulls in the forms of the cluster's screens. */
const KeptOutScreen = lazy(async () => ({
  default: (await import('../features/tills/kept-out/kept-out-screen')).KeptOutScreen,
}))

/** Needed even more seldom. */
const RescueScreen = lazy(async () => ({
  default: (await import('../features/backups/rescue/rescue-screen')).RescueScreen,
}))

const ClosingQuestion = lazy(async () => ({
  default: (await import('./closing/closing-question')).ClosingQuestion,
}))

/** A page in a training shows nothing before its mark has loaded. */
const TrainingFrame = loadedLater(
  async () => (await import('../features/training/training-frame')).TrainingFrame,
)

/** The page: the shell with its screens, or a screen that comes before them, such as sign-in. */
export function App() {
  const page = hasAccess() ? <Gate /> : <WrongAddress why="noKey" />
  return (
    <CSPProvider disableStyleElements>
      <Router hook={useHashAddress}>
        <Features value={features}>
          <ErrorBoundary>{trainingId ? <TrainingFrame>{page}</TrainingFrame> : page}</ErrorBoundary>
        </Features>
      </Router>
    </CSPProvider>
  )
}

/** Chooses what to show from the state of the connection, the terminal and the session. */
function Gate() {
  const connecting = useConnection(state => state.status !== 'connected')
  const isForeign = useConnection(state => state.status === 'connecting' && state.isForeign)
  const session = useSession()
  const status = useTerminal(state => state.status)
  const welcome = useTerminal(state => state.welcome)

  if (isForeign) return <WrongAddress why="foreignKey" />
  const question = status?.closing && (
    <Suspense>
      <ClosingQuestion tills={status.closing} />
    </Suspense>
  )
  if (session.status === 'signed-in' && welcome)
    return (
      <>
        <Shell key={session.user.username} user={session.user} />
        {question}
      </>
    )
  // Here it stands alone, so that no field of the sign-in takes the focus.
  if (question) return question
  if (!welcome || session.status === 'unknown') {
    if (connecting && !status) return <Connecting />
    if (status?.notStarted !== undefined)
      return (
        <Suspense>
          <RescueScreen why={status.notStarted} />
        </Suspense>
      )
    if (status?.phase !== 'kept-out') return <StartingScreen />
    return (
      <Suspense>
        <KeptOutScreen status={status} />
      </Suspense>
    )
  }
  return (
    <div className="flex h-full flex-col">
      <Banners />
      <Suspense>{welcome.empty ? <FirstStartScreen /> : <SignInScreen />}</Suspense>
    </div>
  )
}
