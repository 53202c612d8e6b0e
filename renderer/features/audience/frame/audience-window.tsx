import { useEffect, useRef } from 'react'
import { AccountScreen } from '../account/account-screen'
import { CodeScreen } from '../account/code-screen'
import { SignInScreen } from '../account/sign-in-screen'
import { BasketStatus, WithBasket } from '../basket/basket-panel'
import { ServiceScreen } from '../basket/service-screen'
import { CollectScreen } from '../collect/collect-screen'
import { useScanner } from '../collect/use-scanner'
import { EventScreen } from '../event/event-screen'
import { ProgrammeScreen } from '../programme/programme-screen'
import { useVisit, useWindow } from '../state/visit'
import { text } from '../words'
import { Keyboard } from './keyboard'
import { Marquee } from './marquee'
import { Notices } from './notices'
import { StillThere } from './still-there'
import { useTouches } from './use-touches'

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
  if (view.is === 'event') return <EventScreen key={view.eventId} eventId={view.eventId} />
  if (view.is === 'collect') return <CollectScreen />
  if (view.is === 'code' && view.purpose === (customer ? 'address' : 'password'))
    return <CodeScreen view={view} />
  if (view.is !== 'programme') return customer ? <AccountScreen customer={customer} /> : <SignInScreen />
  return (
    <WithBasket>
      <ProgrammeScreen />
    </WithBasket>
  )
}
