import { Component, lazy, type ReactNode, Suspense, useEffect } from 'react'
import { Route, Switch, useLocation, useRoute } from 'wouter'
import { shopPaths } from '#shared/shop/paths'
import { BasketBar } from '../basket/basket-bar'
import { CheckoutPage } from '../checkout/checkout-page'
import { FindTicketsPage } from '../order/find-tickets-page'
import { Button, columnLook } from '../parts/controls'
import { Message, NotFound, Pending } from '../parts/pending'
import { ProductionPage } from '../programme/production-page'
import { ProgrammePage } from '../programme/programme-page'
import { useShop } from '../state/venue'
import { tell } from '../state/visit'
import { text } from '../words'
import { Footer } from './footer'
import { Header } from './header'
import { LegalPage } from './legal-page'
import { Alerts, Reminders } from './notices'
import { WaitingRoom } from './waiting-room'

const PerformancePage = lazy(() => import('../seats/performance-page'))
const OrderPage = lazy(() => import('../order/order-page'))

// Wouter announces each navigation. After the back button, the browser restores the scroll position itself.
for (const type of ['pushState', 'replaceState']) addEventListener(type, () => scrollTo(0, 0))

/** The shop's root component. It renders again when the language changes. */
export function Shop() {
  const { venue, language } = useShop()
  const [path] = useLocation()
  const [, seatsOf] = useRoute<{ id: string }>(shopPaths.performance(':id'))
  // biome-ignore lint/correctness/useExhaustiveDependencies: each page starts afresh
  useEffect(() => tell(undefined), [path])
  if (!language) return null
  if (!venue)
    return (
      <main>
        <Message what={text.problems.offline.what} next={text.retrying} />
      </main>
    )
  // The seating plan needs the whole screen.
  if (seatsOf)
    return (
      <main className="flex h-dvh flex-col">
        <Alerts />
        <Page key={path}>
          <PerformancePage eventId={seatsOf.id} />
        </Page>
        <WaitingRoom />
      </main>
    )
  return (
    <div className="flex min-h-dvh flex-col">
      <Header />
      <main className={`${columnLook} flex grow flex-col gap-4 pt-4 pb-10 sm:pt-6`}>
        <Alerts />
        <Reminders />
        <Page key={path}>
          <Switch>
            <Route path={shopPaths.programme} component={ProgrammePage} />
            <Route<{ id: string }> path={shopPaths.production(':id')}>
              {({ id }) => <ProductionPage productionId={id} />}
            </Route>
            <Route path={shopPaths.checkout} component={CheckoutPage} />
            <Route<{ token: string }> path={shopPaths.order(':token')}>
              {({ token }) => <OrderPage token={token} />}
            </Route>
            <Route path={shopPaths.findTickets} component={FindTicketsPage} />
            <Route path={shopPaths.terms}>{() => <LegalPage page="terms" />}</Route>
            <Route path={shopPaths.privacy}>{() => <LegalPage page="privacy" />}</Route>
            <Route component={NotFound} />
          </Switch>
        </Page>
        <WaitingRoom />
      </main>
      <Footer />
      {path !== shopPaths.checkout && <BasketBar />}
    </div>
  )
}

/** A page's script may fail to load if the connection drops, or if the shop has been updated since the tab was opened. */
class Page extends Component<{ children: ReactNode }> {
  override state = { hasFailed: false }
  static getDerivedStateFromError = () => ({ hasFailed: true })

  override render() {
    if (!this.state.hasFailed) return <Suspense fallback={<Pending />}>{this.props.children}</Suspense>
    return (
      <Message {...text.notLoaded}>
        <Button kind="primary" onClick={() => location.reload()}>
          {text.reload}
        </Button>
      </Message>
    )
  }
}
