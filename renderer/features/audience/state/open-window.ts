import { create } from 'zustand'
import type { KioskEvent, KioskVisit } from '#shared/audience/contract'
import { followFeed } from '../../../stores/follow-feed'
import { followStates } from '../../../stores/follow-states'
import { type Greet, startAudienceConnection, useConnection } from '../../../transport'
import { text } from '../words'
import { addressedView } from './address'
import { isChoosing } from './basket'
import { followCustomer } from './customer'
import { adoptKeptCodes } from './kept-codes'
import { recall, remember } from './on-phone'
import { keepRefreshing } from './refresh'
import { boxOffice, isInFoyer, isLeaving, showBasket, takeWelcome, tell, useVisit, useWindow } from './visit'

/** The programme's events, keyed by id. Undefined until loaded. */
export const useEvents = create<{ events?: ReadonlyMap<string, KioskEvent> }>(() => ({}))

/** Poll the welcome data, which has no feed. A manager may change the rules or devices while the page stays open for days. */
const welcomeEveryMs = 30_000

/** Connects, and keeps the stores up to date for the lifetime of the page. */
export function openWindow(): void {
  followProgramme()
  followStates(signal => boxOffice.visit(undefined, { signal }), takeVisit)
  followCustomer()
  keepRefreshing()
  keepScreenOn()
  // On the foyer kiosk, losing the connection ends the visit.
  useConnection.subscribe(({ status }) => status !== 'connected' && isInFoyer() && takeVisit({}))
  startAudienceConnection(greet)
  setInterval(() => boxOffice.welcome().then(takeWelcome, () => {}), welcomeEveryMs)
  window.addEventListener('popstate', () => {
    if (!isInFoyer()) useVisit.setState({ view: addressedView() ?? { is: 'programme' } })
  })
  useVisit.setState(({ view }) => ({ view: addressedView() ?? view }))
}

const greet: Greet = async ({ audience }) => {
  const welcome = await audience.welcome()
  if (welcome.at === 'network') {
    const { key = '' } = await audience.rejoin({ key: recall('visit') })
    remember('visit', key)
  }
  await takeWelcome(welcome)
}

function takeVisit({ basket, customer, paying, isPrinting, reserved, key }: KioskVisit) {
  if (isLeaving()) return
  if (key) remember('visit', key)
  const before = useVisit.getState()
  if (before.basket && !basket && !before.service && !isChoosing())
    tell(() => text.refused.plain.HOLD_EXPIRED)
  useVisit.setState({ customer, paying, isPrinting, reserved })
  showBasket(basket)
  if (customer && !before.customer && !isInFoyer()) void adoptKeptCodes()
}

function followProgramme() {
  const withEvents = (known: Iterable<[string, KioskEvent]>, more: KioskEvent[]) =>
    new Map([...known, ...more.map(event => [event.eventId, event] as const)])
  followFeed({
    open: (resume, signal) => boxOffice.events({ resume }, { signal }),
    onSnapshot: ({ events }) => useEvents.setState({ events: withEvents([], events) }),
    onChange({ changed, removed }) {
      const events = withEvents(useEvents.getState().events ?? [], changed)
      for (const eventId of removed) events.delete(eventId)
      useEvents.setState({ events })
    },
  })
}

/** Keeps the kiosk's screen from going dark. The browser releases the wake lock whenever the page is hidden. */
function keepScreenOn(): void {
  let hasAsked = false
  function ask() {
    const isWanted = isInFoyer() && !document.hidden
    // If the browser refuses, the system's power settings apply.
    if (isWanted && !hasAsked) navigator.wakeLock?.request('screen').catch(() => {})
    hasAsked = isWanted
  }
  document.addEventListener('visibilitychange', ask)
  useWindow.subscribe(ask)
}
