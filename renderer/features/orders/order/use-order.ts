import { useEffect, useState } from 'react'
import type { OrderView } from '#shared/orders/find-orders'
import { followFeed } from '../../../stores/follow-feed'
import { feedRefused } from '../../../stores/session'
import { terminal } from '../../../transport'

/** The state of the open order, which follows changes from any till. */
export type OrderLoadState = { is: 'loading' } | { is: 'shown'; view: OrderView } | { is: 'not-found' }

export function useOrder(orderId: string, isLocked: boolean): OrderLoadState {
  const [state, setState] = useState<OrderLoadState>({ is: 'loading' })
  // biome-ignore lint/correctness/useExhaustiveDependencies: a missing order may be there once its lock is lifted
  useEffect(() => {
    const show = (view: OrderView) => setState({ is: 'shown', view })
    return followFeed({
      open: (_resume, signal) => terminal.orders.view({ orderId }, { signal }),
      onSnapshot: show,
      onChange: show,
      onRefused: refusal => {
        if (refusal.code === 'NOT_FOUND' || refusal.code === 'BAD_REQUEST') setState({ is: 'not-found' })
        else feedRefused(refusal)
      },
    })
  }, [orderId, isLocked])
  return state
}
