import { useEffect } from 'react'
import { Route, Switch } from 'wouter'
import { decodedPart } from '../../ui/paths'
import { CounterParts, type FromCounter } from './acts/counter-parts'
import { FindPage } from './find/find-page'
import { forgetSearch } from './find/finding'
import { OrderPage } from './order/order-page'

/** The screen for finding, viewing and changing existing orders. */
export function OrdersScreen({ fromCounter }: { fromCounter: FromCounter }) {
  useEffect(() => forgetSearch, [])
  return (
    <Switch>
      <Route path="/orders/:orderId/:code?">
        {({ orderId, code }) => (
          <CounterParts value={fromCounter}>
            <OrderPage key={orderId} orderId={decodedPart(orderId)} code={code} />
          </CounterParts>
        )}
      </Route>
      <Route>
        <FindPage />
      </Route>
    </Switch>
  )
}
