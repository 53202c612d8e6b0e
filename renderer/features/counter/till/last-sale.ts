import type { Order } from '#shared/domain/order'
import { hasValidTickets, stateOf } from '#shared/domain/order-states'
import { followFeed } from '../../../stores/follow-feed'
import { feedRefused, useSession } from '../../../stores/session'
import { terminal } from '../../../transport'
import { changeMinorOf, type LastSale, lastSaleOf } from './sale'
import type { Till } from './till-store'

/**
 * The sale before as its order stands now, wherever it was changed since; undefined when it is void, let go, or has given
 * tickets back: there is nothing left to be told or undone of it here.
 */
export function lastSaleNow(last: LastSale, order: Order): LastSale | undefined {
  // A card is being asked for it: what comes of that is told then.
  if (order.status === 'paying') return last
  const isWhole = hasValidTickets(order) || stateOf(order).owes
  if (!isWhole || order.refunds.length > 0 || order.exchanges?.length) return undefined
  return lastSaleOf({ order, changeMinor: changeMinorOf(order) }, last.checked)
}

/** Keeps the sale before in step with its order, and forgets it when its cashier leaves the till. */
export function followLastSale(till: Till): void {
  let followed: string | undefined
  let stop = () => {}
  const follow = () => {
    const isSignedIn = useSession.getState().status === 'signed-in'
    const orderId = isSignedIn ? till.getState().lastSale?.orderId : undefined
    if (orderId === followed) return
    followed = orderId
    stop()
    stop = () => {}
    if (orderId === undefined) return
    const show = ({ order }: { order: Order }) => {
      const { lastSale, undo } = till.getState()
      // What this page itself is undoing says so in its own words.
      if (lastSale?.orderId !== orderId || undo?.is === 'sending') return
      const now = lastSaleNow(lastSale, order)
      if (JSON.stringify(now) !== JSON.stringify(lastSale)) till.setState({ lastSale: now })
    }
    stop = followFeed({
      open: (_resume, signal) => terminal.orders.view({ orderId }, { signal }),
      onSnapshot: show,
      onChange: show,
      onRefused: feedRefused,
    })
  }
  till.subscribe(follow)
  useSession.subscribe(({ status }) => {
    const { undo } = till.getState()
    // What has to be given back is money in somebody's hand.
    if (status === 'signed-out')
      till.setState({ lastSale: undefined, undo: undo?.is === 'asking' ? undefined : undo })
    follow()
  })
  follow()
}
