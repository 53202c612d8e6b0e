import { X } from 'lucide-react'
import { useEffect, useRef } from 'react'
import { useConnection } from '../../../transport'
import { AccountScreen } from '../account/account-screen'
import { CodeScreen } from '../account/code-screen'
import { SignInScreen } from '../account/sign-in-screen'
import { BasketStatus, WithBasket } from '../basket/basket-panel'
import { ReserveScreen } from '../basket/reserve-screen'
import { ServiceScreen } from '../basket/service-screen'
import { CollectScreen } from '../collect/collect-screen'
import { useScanner } from '../collect/use-scanner'
import { EventScreen } from '../event/event-screen'
import { Key } from '../parts/controls'
import { TroubleWords } from '../parts/trouble-words'
import { ProgrammeScreen } from '../programme/programme-screen'
import { tell, useVisit, useWindow } from '../state/visit'
import { outOfOrder } from '../troubles'
import { text } from '../words'
import { Keyboard } from './keyboard'
import { Marquee } from './marquee'
import { StillThere } from './still-there'

/** Two touches within this time and distance are treated as an accidental double tap. */
const double = { withinMs: 500, withinPx: 24 }

/** Records the customer's last activity. Ignores the second tap of a double tap if it would hit a different element. */
function useTouches(): void {
  useEffect(() => {
    const ending = new AbortController()
    const options = { capture: true, signal: ending.signal }
    let last: { x: number; y: number; at: number; control: Element | null } | undefined
    const controlAt = (x: number, y: number) =>
      document.elementFromPoint(x, y)?.closest('button, input, select, [role=img]') ?? null

    function onClick(event: MouseEvent) {
      // A click from a keyboard or screen reader has no screen position.
      if (event.detail === 0) return
      const { clientX: x, clientY: y, timeStamp: at } = event
      const isDouble =
        last && at - last.at < double.withinMs && Math.hypot(x - last.x, y - last.y) < double.withinPx
      if (last && isDouble && controlAt(last.x, last.y) !== last.control) {
        event.preventDefault()
        event.stopPropagation()
      } else last = { x, y, at, control: controlAt(x, y) }
    }

    function onSign({ type }: Event) {
      if (type === 'keydown') last = undefined
      // While the "still there" prompt is open, the timer is reset only by answering the prompt.
      if (!document.querySelector('[role=alertdialog][open]'))
        useVisit.setState({ touchedAt: performance.now() })
    }

    window.addEventListener('click', onClick, options)
    for (const sign of ['pointerdown', 'keydown', 'click', 'input'])
      window.addEventListener(sign, onSign, options)
    return () => ending.abort()
  }, [])
}

const stripLook =
  'flex items-center gap-3 border-warn-line border-b bg-warn-soft px-3 py-2 font-normal sm:px-5 sm:text-tender sm:font-normal'

/** The single notice above the screen. It reports that the till is unreachable or explains why the last touch failed. */
function Notices() {
  const isCutOff = useConnection(state => state.status !== 'connected')
  const notice = useVisit(state => state.notice)
  return (
    <div role="alert">
      {isCutOff && (
        <div className={`${stripLook} animate-appear [animation-delay:1s]`}>
          <TroubleWords trouble={outOfOrder('notConnected')} />
        </div>
      )}
      {!isCutOff && notice && (
        <div className={stripLook}>
          <TroubleWords trouble={notice()} />
          <Key kind="quiet" icon={X} aria-label={text.close} onClick={() => tell(undefined)} />
        </div>
      )}
    </div>
  )
}

/** The kiosk's root component. It re-renders when the language changes, and remounts for each customer. */
export function AudienceWindow() {
  const { welcome, guests } = useWindow()
  useTouches()
  useEffect(() => {
    document.title = welcome?.venueName ?? text.boxOffice
    document.documentElement.style.setProperty('--house', welcome?.accent || null)
  }, [welcome])
  return (
    <div data-at={welcome?.at} className="flex h-full flex-col">
      {welcome && <Marquee />}
      <main key={guests} className="flex min-h-0 grow flex-col">
        <Notices />
        {welcome && <Screen />}
        {welcome && <StillThere />}
        <BasketStatus />
      </main>
      {welcome?.at === 'foyer' && <FoyerDevices />}
    </div>
  )
}

function FoyerDevices() {
  useScanner()
  return <Keyboard />
}

/** The screen stays mounted during a payment, so that nothing is lost after a declined card or a mistyped digit. */
function Screen() {
  const service = useVisit(state => state.service)
  const isServed = service !== undefined
  const behind = useRef<HTMLDivElement>(null)
  useEffect(() => {
    if (!isServed) behind.current?.querySelector('h1')?.focus({ preventScroll: true })
  }, [isServed])
  return (
    <>
      {service && <ServiceScreen service={service} />}
      <div ref={behind} hidden={isServed} className="flex min-h-0 grow flex-col">
        <Viewed />
      </div>
    </>
  )
}

function Viewed() {
  const view = useVisit(state => state.view)
  const customer = useVisit(state => state.customer)
  const basket = useVisit(state => state.basket)
  if (view.is === 'reserve' && basket) return <ReserveScreen basket={basket} />
  if (view.is === 'event') return <EventScreen key={view.eventId} eventId={view.eventId} />
  if (view.is === 'collect') return <CollectScreen />
  if (view.is === 'code' && view.purpose === (customer ? 'address' : 'password'))
    return <CodeScreen view={view} />
  if (view.is !== 'programme' && view.is !== 'reserve')
    return customer ? <AccountScreen customer={customer} /> : <SignInScreen />
  return (
    <WithBasket>
      <ProgrammeScreen />
    </WithBasket>
  )
}
