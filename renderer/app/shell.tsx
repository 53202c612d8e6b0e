import { Suspense, useEffect, useRef } from 'react'
import { Redirect, Route, Switch, useRoute } from 'wouter'
import type { SessionUser } from '#shared/users/session-contract'
import { Slot } from '../declared/slot'
import { testCopy, trainingId } from '../transport/training-memory'
import { KeysWait } from '../ui/next-screen'
import { appText, commonText } from '../ui/text'
import { askAboutUnsaved } from '../ui/unsaved'
import { Banners } from './banners'
import { DesktopNote } from './desktop-note'
import { ErrorBoundary } from './error-boundary'
import { screensFor } from './features'
import { Overlays } from './keys/overlays'
import { useAppKeys } from './keys/use-app-keys'
import { NoScreens } from './plain-pages'
import { Scans } from './scans/scans'
import { TopBar } from './top-bar'

/** The frame around every screen: the top bar and the banners, with the screen in the remaining space. */
export function Shell({ user }: { user: SessionUser }) {
  useEffect(askAboutUnsaved, [])
  const screens = screensFor(user)
  const first = screens[0]
  const screenRef = useRef<HTMLElement>(null)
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
      <Slot name="top" />
      {/* A strip may overlap the top bar, but not the slot above it. */}
      <div className="relative shrink-0 print:hidden">
        <TopBar user={user} screens={screens} />
        <Banners />
        <Slot name="strips" />
      </div>
      {/* Without a basis, the browser would measure the whole screen again after every change to it. */}
      <div className="flex min-h-0 grow basis-0 print:block">
        {trainingId && !testCopy && <ExerciseColumn />}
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
      <Slot name="corner" />
      <DesktopNote />
    </div>
  )
}

/** Shown beside every screen except the counter, where the exercises appear under the event list. */
function ExerciseColumn() {
  const [isCounter] = useRoute('/counter/*?')
  if (isCounter) return null
  return (
    <div className="flex w-(--list-width) shrink-0 flex-col justify-end border-line border-r bg-surface print:hidden">
      <Slot name="counter-list" />
    </div>
  )
}
