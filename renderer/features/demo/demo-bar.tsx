import { Globe, X } from 'lucide-react'
import { type MouseEvent, useState } from 'react'
import { useLocation } from 'wouter'
import { isRefusal } from '#shared/contract/refusals'
import { mayCall } from '#shared/users/roles'
import type { SessionUser } from '#shared/users/session-contract'
import { inOrder, useEvents } from '../../stores/events'
import { useInventory } from '../../stores/inventory'
import { signIn } from '../../stores/session'
import { IconButton } from '../../ui/button'
import { classes } from '../../ui/classes'
import { failureSentence } from '../../ui/text/failures'
import { chooseForComputer, computerLanguage, language } from '../../ui/text/language'
import { laterText, onlineShopText, demoText as text } from '../../ui/text/later'
import { type DemoUser, type Tour, toursOf } from '../../ui/tours'
import { useAction } from '../../ui/use-action'
import { useOpenShop } from '../online-shop/use-open-shop'
import { eventOfSale } from '../selling/events/event-of-sale'
import { hideBar } from './bar-memory'
import { SecondCashierSwitch } from './second-cashier-switch'

/** Drops the focus after a mouse click, so that the next key press goes to the screen. */
const dropFocus = ({ detail, target }: MouseEvent) =>
  detail > 0 && target instanceof Element && target.closest('button')?.blur()

/** The bar above every demo screen. It has one-click role switching and a toggle for a simulated second cashier. */
export function DemoBar({ user, users }: { user: SessionUser; users: readonly DemoUser[] }) {
  return (
    <section
      aria-label={text.name}
      onClickCapture={dropFocus}
      className="flex h-full items-center gap-3 pr-2 pl-4 text-meta"
    >
      <strong className="narrow:sr-only font-semibold text-accent">{text.name}</strong>
      <Roles user={user} tours={toursOf(users)} />
      <div className="flex min-w-0 grow items-center justify-end gap-3">
        {mayCall('cashier', user.role) && <SecondCashierSwitch />}
        {mayCall('cashier', user.role) && <OpenShop />}
      </div>
      <IconButton label={text.hide} size="small" onClick={() => hideBar(true)}>
        <X size={14} aria-hidden />
      </IconButton>
    </section>
  )
}

function OpenShop() {
  const { open, problem } = useOpenShop()
  return (
    <>
      {problem && (
        <p role="alert" title={problem} className="select-text truncate text-danger">
          {problem}
        </p>
      )}
      <button
        type="button"
        title={text.shopHint}
        onClick={() => void open()}
        className="flex h-6 shrink-0 items-center gap-1.5 rounded-control px-2 font-[550] text-accent outline-offset-0 hover:bg-surface/60"
      >
        <Globe size={14} aria-hidden />
        {onlineShopText.open}
      </button>
    </>
  )
}

/** The performance that the counter showed before the last change of role. */
let eventAtCounter: string | undefined

function Roles({ user, tours }: { user: SessionUser; tours: readonly Tour[] }) {
  const [location, navigate] = useLocation()
  const [name, setName] = useState('')
  const { state, run } = useAction(async ({ user: next, path }: Tour) => {
    setName(next.name)
    // Signing in resets the stores, so choose the destination first.
    const inventory = useInventory.getState()
    if (location.startsWith('/counter') && inventory.status === 'shown') eventAtCounter = inventory.eventId
    const destination = path(inOrder(useEvents.getState()), eventOfSale() ?? eventAtCounter)
    // One person plays all the roles, so users with no language preference get the current language.
    if (language !== computerLanguage()) chooseForComputer(language)
    if (next.username !== user.username) await signIn(next.username, next.password)
    navigate(destination)
  })
  return (
    <>
      <div className="flex shrink-0 gap-0.5">
        {tours.map(tour => {
          const isCurrent = tour.user.username === user.username
          return (
            <button
              key={tour.role}
              type="button"
              aria-current={isCurrent || undefined}
              title={laterText.tourText.signInAs(tour.user.name)}
              onClick={() => void run(tour)}
              className={classes(
                'flex h-6 items-center gap-1.5 rounded-control px-2 font-[550] outline-offset-0 transition-colors',
                isCurrent
                  ? 'bg-surface text-ink shadow-raised'
                  : 'text-ink-soft hover:bg-surface/60 hover:text-ink',
              )}
            >
              <tour.Icon size={14} aria-hidden />
              {laterText.tourText.tours[tour.role].title}
            </button>
          )
        })}
      </div>
      {state.status === 'failed' && (
        <p role="alert" className="truncate text-danger">
          {isRefusal(state.failure, 'SIGN_IN_FAILED')
            ? laterText.tourText.typeIt(name)
            : failureSentence(state.failure).what}
        </p>
      )}
    </>
  )
}
