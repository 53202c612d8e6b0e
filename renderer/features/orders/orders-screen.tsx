import { useEffect } from 'react'
import { Route, Switch } from 'wouter'
import { decodedPart } from '../../ui/paths'
import { FindPage } from './find/find-page'
import { forgetSearch } from './find/finding'
import { OrderPage } from './order/order-page'

/** The screen for finding, viewing and changing existing orders. */
export function OrdersScreen() {
  useEffect(() => forgetSearch, [])
  return (
    <Switch>
      <Route path="/orders/:orderId/:code?">
        {({ orderId, code }) => (
          <OrderPage key={orderId} orderId={decodedPart(orderId)} code={code && decodedPart(code)} />
        )}
      </Route>
      <Route>
        <FindPage />
      </Route>
    </Switch>
  )
}
