import { type ReactNode, useEffect } from 'react'
import { Route, Switch } from 'wouter'
import { decodedPart } from '../../ui/paths'
import { ShiftForm } from './acts/shift-form'
import { FindPage } from './find/find-page'
import { forgetSearch } from './find/finding'
import { OrderPage } from './order/order-page'

/** The screen for finding, viewing and changing existing orders. */
export function OrdersScreen({ shiftForm }: { shiftForm: ReactNode }) {
  useEffect(() => forgetSearch, [])
  return (
    <Switch>
      <Route path="/orders/:orderId/:code?">
        {({ orderId, code }) => (
          <ShiftForm value={shiftForm}>
            <OrderPage key={orderId} orderId={decodedPart(orderId)} code={code} />
          </ShiftForm>
        )}
      </Route>
      <Route>
        <FindPage />
      </Route>
    </Switch>
  )
}
