import { depositedMinor } from '#shared/orders/deposits'
import { type Order, type TicketLine, ticketsMinor } from '#shared/orders/order'
import { refundableMinor } from '#shared/orders/order-rules'
import { backTo, cardsFor, tendersFor } from '../tenders'
import { bestSeats, type ChaosWindow, forget, newIds } from '../window'
import { letGo, openBasket } from './baskets'
import type { ChaosOperation } from './operation'
import { aSale, change, hasSold, recentOrder } from './steps'

/** The reservations from all tills. Each goes to the first till that collects it. */
const reserved = ({ terminal }: ChaosWindow) =>
  [...terminal.replica.state.reservations.keys()].map(key => key.slice('order:'.length))
export const hasReserved = (window: ChaosWindow) => reserved(window).length > 0

/** Operations on existing orders. */
export const orderOperations: readonly ChaosOperation[] = [
  {
    name: 'refund',
    weight: 2,
    can: hasSold,
    async run(window) {
      const { order, lines } = aSale(window)
      await refund(window, 'refund', order, window.random.pick(lines))
    },
  },
  {
    // Simulates a customer going to one window while their companion goes to another.
    name: 'refund another till’s sale',
    weight: 3,
    can: hasSold,
    async run(window) {
      const order = await recentOrder(window, ({ status, lines }) => status === 'sold' && lines.length > 0)
      if (order) await refund(window, 'refund another till’s sale', order, window.random.pick(order.lines))
    },
  },
  {
    name: 'void',
    weight: 1,
    can: hasSold,
    async run(window) {
      const { terminal } = window
      await change(window, 'void', aSale(window).order.orderId, step =>
        terminal.selling.void(terminal.seller, step),
      )
    },
  },
  {
    name: 'exchange',
    weight: 2,
    can: hasSold,
    async run(window) {
      const { terminal, random } = window
      const sale = aSale(window)
      const given = random.pick(sale.lines)
      const ids = newIds()
      const wanted = bestSeats(window, 1)
      if (wanted.length === 0) return
      const held = await openBasket(window, 'hold to exchange', ids, wanted)
      if (held.outcome !== 'ok') return
      const { basketId } = ids
      const basket = { ...ids, lines: held.value.lines }
      const moreMinor = ticketsMinor(basket.lines) - given.priceMinor
      const payments = moreMinor > 0 ? await tendersFor(window, moreMinor) : []
      const to = backTo(window)
      const told = await change(window, 'exchange', sale.order.orderId, step =>
        terminal.selling.exchange(terminal.seller, {
          ...step,
          from: [given],
          basketId,
          payments,
          to,
        }),
      )
      if (told !== 'ok') await letGo(window, basket)
      forget(window, basket)
    },
  },
  {
    name: 'swap',
    weight: 1,
    can: ({ sold }) => sold.length > 1,
    async run(window) {
      const { terminal, random } = window
      const [one, other] = random.shuffled(window.sold)
      const place = one?.lines[0]
      const theirs = other?.lines.find(line => line.ticketType === place?.ticketType)
      if (!one || !other || !place || !theirs) return
      const told = await change(window, 'swap', one.order.orderId, step =>
        terminal.selling.swap(terminal.seller, {
          ...step,
          place,
          with: { orderId: other.order.orderId, place: theirs },
        }),
      )
      // The other order's tickets may have changed, so this window's copy may be stale.
      if (told !== 'refused') window.sold = window.sold.filter(sale => sale !== other)
    },
  },
  { name: 'collect', weight: 4, can: hasReserved, run: window => collect(window, 'collect', tendersFor) },
  {
    name: 'collect by card',
    weight: 3,
    can: hasReserved,
    run: window => collect(window, 'collect by card', cardsFor),
  },
  {
    name: 'extend a reservation',
    weight: 1,
    can: hasReserved,
    async run(window) {
      const { terminal, clock, random } = window
      const until = new Date(clock.now() + 2_000 + random.below(6_000)).toISOString()
      await change(window, 'extend a reservation', random.pick(reserved(window)), step =>
        terminal.selling.extendReservation(terminal.seller, { ...step, until }),
      )
    },
  },
  {
    name: 'release a reservation',
    weight: 0.5,
    can: hasReserved,
    async run(window) {
      const { terminal, random } = window
      await change(window, 'release a reservation', random.pick(reserved(window)), step =>
        terminal.selling.releaseReservation(terminal.seller, { ...step, why: 'let-go' }),
      )
    },
  },
]

async function refund(
  window: ChaosWindow,
  operation: string,
  order: Order,
  place: TicketLine,
): Promise<void> {
  const { selling, seller } = window.terminal
  const to = backTo(window)
  const amountMinor = refundableMinor(order, [place])
  await change(window, operation, order.orderId, step =>
    selling.refund(seller, { ...step, places: [place], amountMinor, to }),
  )
}

/** Picks a reservation and reads its current state from the cluster. */
export async function aReservation(window: ChaosWindow): Promise<Order | undefined> {
  const { replica, connection } = window.terminal
  const kv = await connection.get(`order:${window.random.pick(reserved(window))}`).catch(() => undefined)
  return kv && replica.state.reservations.has(kv.key) ? (JSON.parse(kv.value) as Order) : undefined
}

async function collect(window: ChaosWindow, operation: string, tenders: typeof tendersFor): Promise<void> {
  const { selling, seller } = window.terminal
  const order = await aReservation(window)
  if (!order) return
  const payments = await tenders(window, order.totalMinor - depositedMinor(order))
  await change(window, operation, order.orderId, step => selling.collect(seller, { ...step, payments }))
}
