import { Suspense, useRef } from 'react'
import { Redirect, Route, Switch, useRoute } from 'wouter'
import { mayCall } from '#shared/users/roles'
import type { SessionUser } from '#shared/users/session-contract'
import { Exercises } from '../features/training/exercises'
import { useCardRefunds } from '../stores/card-refunds'
import { useTerminal } from '../stores/terminal'
import { trainingId } from '../transport/training-memory'
import { loadedLater } from '../ui/loaded-later'
import { KeysWait } from '../ui/next-screen'
import { appText, commonText } from '../ui/text'
import { Alerts } from '../features/cluster/alerts/alerts'
import { Banners } from './banners'
import { BarSlot } from '../features/demonstration/bar-slot'
import { ErrorBoundary } from './error-boundary'
import { Overlays } from './keys/overlays'
import { useAppKeys } from './keys/use-app-keys'
import { NoScreens } from './plain-pages'
import { Scans } from './scans/scans'
import { screensFor } from './screens'
import { TopBar } from './top-bar'

const CardTerminalStrip = loadedLater(async () => (await import('../features/cards/card-terminal-strip')).CardTerminalStrip)
const CardRefundStrip = loadedLater(async () => (await import('../features/cards/card-refund-strip')).CardRefundStrip)
const SwitchOnBanner = loadedLater(async () => (await import('../features/tills/switch-on-banner')).SwitchOnBanner)
const NotificationLine = loadedLater(
  async () => (await import('../features/notifications/notification-line')).NotificationLine,
)

/** The frame around every screen: the top bar and the banners, with the screen in the remaining space. */
export function Shell({ user }: { user: SessionUser }) {
  const screens = screensFor(user)
  const first = screens[0]
  const screenRef = useRef<HTMLElement>(null)
  const isDriven = useTerminal(state => state.welcome?.cardDevice === 'driven')
  const refund = useCardRefunds(({ refunds }) => refunds.at(-1))
  const newVersion = useTerminal(({ welcome }) =>
    welcome?.isSwitchedOn === false ? welcome.version : undefined,
  )
  useAppKeys()
  return (
    <div className="flex h-full flex-col print:block print:h-auto">
      <button
        type="button"
        className="sr-only focus:not-sr-only focus:absolute focus:z-10 focus:bg-surface focus:p-2"
        onClick={() => screenRef.current?.focus()}
      >
        {appText.skipToScreen}
      </button>
      <BarSlot user={user} />
      <TopBar user={user} screens={screens} />
      {!trainingId && mayCall('cashier', user.role) && <NotificationLine key={user.username} />}
      <Banners />
      {isDriven && user.role !== 'customer' && <CardTerminalStrip />}
      {refund && user.role !== 'customer' && <CardRefundStrip key={refund.only} refund={refund} />}
      {newVersion && user.role === 'admin' && <SwitchOnBanner version={newVersion} />}
      <div className="flex min-h-0 grow print:block">
        {trainingId && <ExerciseColumn />}
        <main ref={screenRef} tabIndex={-1} className="min-w-0 grow outline-none">
          <Switch>
            {screens.map(({ path, Component }) => (
              <Route key={path} path={`${path}/*?`}>
                <ErrorBoundary key={path}>
                  <Suspense fallback={<KeysWait />}>
                    <Component />
                  </Suspense>
                </ErrorBoundary>
              </Route>
            ))}
            <Route>
              {first ? (
                <Redirect to={first.path} replace />
              ) : (
                <NoScreens role={commonText.roles[user.role]} />
              )}
            </Route>
          </Switch>
        </main>
      </div>
      <Overlays screens={screens} />
      {screens.some(({ path }) => path === '/orders') && <Scans />}
      {screens.some(({ path }) => path === '/cluster') && <Alerts />}
    </div>
  )
}

/** Stands beside every screen but the counter, which has the exercises under its list of events. */
function ExerciseColumn() {
  const [isCounter] = useRoute('/counter/*?')
  if (isCounter) return null
  return (
    <div className="flex w-(--list-width) shrink-0 flex-col justify-end border-line border-r bg-surface print:hidden">
      <Exercises />
    </div>
  )
}
