import type { StoreApi } from 'zustand'
import { newId } from '#shared/base/ids'
import type { TerminalClient } from '#shared/contract/index'
import type { OrderView } from '#shared/orders/find-orders'
import type { Order } from '#shared/orders/order'
import { dueBackMinor } from '#shared/orders/order-rules'
import { hasValidTickets } from '#shared/orders/order-states'
import { useBaskets } from '../stores/baskets'
import { drivesCards } from '../stores/card-terminal'
import { useEvents } from '../stores/events'
import { allOf, followFeed } from '../stores/follow-feed'
import { useInventory } from '../stores/inventory'
import { feedRefused, useSession } from '../stores/session'
import { timeZoneNow } from '../stores/terminal'
import type { TillController } from '.'
import { lastSaleNow } from './after-sale/last-sale'
import type { Undo } from './after-sale/undone'
import { afterFeed } from './basket/basket-feed'
import { dropForeignGoods } from './basket/foreign-goods'
import { withOrder } from './exchange/exchange-store'
import { holdEndedNotice } from './rules/notices'
import { isTillInUse, type TillState } from './till-store'

type OrderViewClient = Pick<TerminalClient['orders'], 'view'>

/** Keeps a till in sync with the terminal's baskets, inventories and orders. @returns a function that unsubscribes */
export const followTerminal = (till: TillController, { orders, selling }: TerminalClient): (() => void) =>
  allOf([
    ...followLastSale(till, orders),
    ...followBasket(till),
    ...followExchange(till, orders),
    prepareSales(till, selling),
  ])

const isFree = (state: TillState) => state.sale.step === 'open' && !isTillInUse(state)

/** Sends a sale's id to the terminal when its first ticket is added. If this fails, payment just takes a moment longer. */
function prepareSales({ useTill }: TillController, selling: TerminalClient['selling']) {
  return useTill.subscribe(({ orderId, picks }, before) => {
    if (orderId === undefined && picks.length > before.picks.length) useTill.setState({ orderId: newId() })
    if (orderId !== undefined && orderId !== before.orderId) selling.prepare({ orderId }).catch(() => {})
  })
}

function followBasket({ useTill, places, quoting, devicePayments, currentBasket, notify }: TillController) {
  const isCancelled = ({ eventId }: { eventId: string }) =>
    useEvents.getState().byId.get(eventId)?.status === 'cancelled'
  return [
    // Hold the picks as soon as only a few places are left, so that the last places are not promised to two customers.
    useInventory.subscribe(() => void places.holdLast()),
    useEvents.subscribe(() => void places.holdLast()),
    useTill.subscribe(() => dropForeignGoods(useTill, currentBasket()?.currency, notify)),
    useBaskets.subscribe((now, before) => {
      // If a card payment was pending before this window opened, ask the cashier about it before selling.
      const waiting = !before.known && now.paying.find(({ status }) => status === 'paying')
      if (waiting && isFree(useTill.getState())) devicePayments.takeUp(waiting)
      const { till, ended } = afterFeed(useTill.getState(), now, before)
      useTill.setState(till)
      if (ended)
        notify(
          holdEndedNotice(
            ended.lines,
            ended.lines.every(isCancelled),
            ended.deadlineAt - performance.now(),
            timeZoneNow(),
          ),
        )
      void quoting.renew()
    }),
    useTill.subscribe((now, before) => {
      if (now.vouchers !== before.vouchers || now.basketId !== before.basketId) void quoting.renew()
      // Vouchers and the buyer must not carry over to the next customer.
      const hasLeft = isTillInUse(before) && !isTillInUse(now)
      if (hasLeft && (now.vouchers.length > 0 || now.buyer || now.language || now.collector || now.isByPhone))
        useTill.setState({
          vouchers: [],
          buyer: undefined,
          language: undefined,
          collector: undefined,
          isByPhone: undefined,
        })
    }),
  ]
}

function followLastSale({ useTill, useExchange, undoing }: TillController, orders: OrderViewClient) {
  const show = (order: Order) => {
    const { lastSale, undo } = useTill.getState()
    // Ignore this till's own undo, which reports its own result.
    if (lastSale?.orderId !== order.orderId || undo?.is === 'sending') return
    const now = lastSaleNow(lastSale, order)
    if (JSON.stringify(now) !== JSON.stringify(lastSale)) useTill.setState({ lastSale: now })
  }
  /** Once an undone sale has been refunded at the card terminal, the cashier must not be prompted to refund it again. */
  const dropRefundedCards = (order: Order) => {
    const { undo } = useTill.getState()
    if (undo?.orderId !== order.orderId || hasValidTickets(order) || dueBackMinor(order) > 0) return
    const back = undo.back.filter(({ method }) => method !== 'card')
    useTill.setState({ undo: back.length > 0 ? { ...undo, back } : undefined })
  }
  const notePaidBack = ({ refunds }: Order) => {
    const { done } = useExchange.getState()
    if (done && refunds.some(refund => refund.operationId === done.dueIn && refund.status === 'paid'))
      useExchange.setState({ done: { ...done, dueIn: undefined, isPaidBack: true } })
  }
  const waitsForCard = (undo: Undo | undefined) =>
    undo?.is === 'done' && undo.back.some(({ method }) => method === 'card') && !drivesCards()
  return [
    followOrder(orders, useTill, ({ lastSale }) => lastSale?.orderId, show),
    followOrder(orders, useExchange, ({ done }) => done?.dueIn && done.orderId, notePaidBack),
    followOrder(
      orders,
      useTill,
      ({ undo }) => (waitsForCard(undo) ? undo?.orderId : undefined),
      dropRefundedCards,
    ),
    useSession.subscribe(({ status }) => {
      if (status !== 'signed-out') return
      useTill.setState({ lastSale: undefined })
      undoing.goOn()
    }),
    // Clear the refund prompt when the user changes, so that the next cashier does not pay it out again.
    useSession.subscribe((now, before) => {
      const isSame =
        now.status === 'signed-in' &&
        before.status === 'signed-in' &&
        now.user.username === before.user.username
      if (before.status !== 'signed-in' || isSame) return
      undoing.dismiss()
      useExchange.setState({ done: undefined, stopped: undefined })
    }),
    // A payment taken on an order's page also counts as a newer sale, and its change must be shown.
    useTill.subscribe((now, before) => {
      if (now.undo && now.lastSale && !before.lastSale) undoing.dismiss()
    }),
    // An exchange has its own amount to pay or refund.
    useExchange.subscribe((now, before) => {
      if (now.exchange && !before.exchange) undoing.dismiss()
    }),
    // Cancel an unconfirmed undo when selling continues: the next Enter is meant for the new sale.
    useTill.subscribe((now, before) => {
      const isPicked = now.picks !== before.picks && now.picks.length > 0
      if (now.underWay > before.underWay || isPicked || now.goods.length > before.goods.length) undoing.goOn()
    }),
  ]
}

function followExchange(
  { useTill, useExchange, exchanging, places }: TillController,
  orders: OrderViewClient,
) {
  /** An exchange begins as soon as no other customer is at the till. */
  const takeUp = () => {
    const { exchange } = useExchange.getState()
    const till = useTill.getState()
    if (exchange?.stands.is === 'waiting' && isFree(till) && till.underWay === 0)
      useExchange.setState({ exchange: { ...exchange, stands: { is: 'choosing' } } })
  }
  const show = (order: Order, { firstPayments: payments = order.payments, used }: OrderView) => {
    useExchange.setState(state => withOrder(state, { ...order, payments }, used))
    exchanging.follow(order)
  }
  return [
    followOrder(orders, useExchange, ({ exchange }) => exchange?.orderId, show),
    useTill.subscribe((now, before) => {
      takeUp()
      // The next sale clears the last exchange's result.
      if (now.lastSale && now.lastSale !== before.lastSale && useExchange.getState().done)
        useExchange.setState({ done: undefined })
      if (now.lastSale && now.lastSale.orderId !== before.lastSale?.orderId)
        useExchange.setState({ stopped: undefined })
    }),
    useExchange.subscribe(({ exchange: now }, { exchange: before }) => {
      // Release the places held for a cancelled exchange.
      if (before?.stands.is === 'choosing' && now?.operationId !== before.operationId)
        void places.releaseAll()
      takeUp()
    }),
  ]
}

/** While a user is signed in, calls `show` with the order whose id is in `store`, once initially and then on every change. */
function followOrder<State>(
  orders: OrderViewClient,
  store: StoreApi<State>,
  idIn: (state: State) => string | undefined,
  show: (order: Order, view: OrderView) => void,
) {
  let followed: { orderId: string; stop(): void } | undefined
  const follow = () => {
    const orderId = useSession.getState().status === 'signed-in' ? idIn(store.getState()) : undefined
    if (orderId === followed?.orderId) return
    followed?.stop()
    followed = undefined
    if (orderId === undefined) return
    const stop = followFeed({
      open: (_resume, signal) => orders.view({ orderId }, { signal }),
      onSnapshot: (view: OrderView) => show(view.order, view),
      onChange: (view: OrderView) => show(view.order, view),
      onRefused: feedRefused,
    })
    followed = { orderId, stop }
  }
  follow()
  return allOf([store.subscribe(follow), useSession.subscribe(follow), () => followed?.stop()])
}
