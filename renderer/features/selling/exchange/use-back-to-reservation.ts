import { useEffect } from 'react'
import { navigate } from 'wouter/use-hash-location'
import { useExchange } from '../../../sale/page-till'
import { orderPath } from '../../../ui/paths'

/** Returns to a reservation's page once its new places are chosen, because the next key presses are meant for that order. */
export function useBackToReservation(): void {
  useEffect(
    () =>
      useExchange.subscribe(({ done }, was) => {
        if (done !== was.done && done?.reservedMinor !== undefined) navigate(orderPath(done.orderId))
      }),
    [],
  )
}
