import { useEffect } from 'react'
import { Route, Switch } from 'wouter'
import { FindPage } from './find/find-page'
import { forgetSearch } from './find/finding'
import { OrderPage } from './order/order-page'

/** The screen for finding, viewing and changing existing orders. */
export function OrdersScreen() {
  useEffect(() => forgetSearch, [])
  return (
    <Switch>
      <Route path="/orders/find/:text">{({ text }) => <FindPage asked={decoded(text)} />}</Route>
      <Route path="/orders/:orderId/:code?">
        {({ orderId, code }) => <OrderPage key={orderId} orderId={decoded(orderId)} code={code} />}
      </Route>
      <Route>
        <FindPage />
      </Route>
    </Switch>
  )
}

/** The router has already decoded most of the text, so decoding it again may fail. */
function decoded(part: string): string {
  try {
    return decodeURIComponent(part)
  } catch {
    return part
  }
}
