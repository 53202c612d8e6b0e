import { setTimeout as pause } from 'node:timers/promises'
import { newId } from '#shared/base/ids'
import { lossesAt } from '#shared/cancelling/called-off'
import type { Order } from '#shared/orders/order'
import { openCard } from '#shared/orders/order-rules'
import { keyspace } from '../../../../data/keyspace'
import { keptOf } from '../../../../data/replica'
import { changeStatus, venueMarkOf } from '../../../../services/stripe'
import { venue } from '../../venue'
import { cardsFor } from '../tenders'
import { type ChaosWindow, manager, newIds, placesOfType, something, totalMinor, unchecked } from '../window'
import { letGo, openBasket } from './baskets'
import type { ChaosOperation } from './operation'
import { aReservation, hasReserved } from './orders'
import { inSomeSeconds, order } from './sales'
import { change, note, ordersFrom } from './steps'

/* What cashiers and customers do with Stripe. Each operation needs a till that has the key. */

const hasKey = ({ terminal }: ChaosWindow) => terminal.stripe.hasKey()
const links = ({ terminal }: ChaosWindow) =>
  [...keptOf(terminal.replica.state, keyspace.paymentRequest).values()].sort((a, b) =>
    a.number.localeCompare(b.number),
  )

/** The orders in the window that are owed money for a cancelled or postponed performance, by performance. */
const owedByEvent = ({ terminal, sold }: ChaosWindow) =>
  [...terminal.replica.state.inventories].flatMap(([eventId, { event }]) => {
    const owed = sold.filter(({ order }) => event && lossesAt(order, event.value).length > 0)
    return owed.length > 0 ? { eventId, orderIds: owed.map(({ order }) => order.orderId) } : []
  })

export const stripeOperations = [
  {
    name: 'sell through a link',
    writes: ['selling.reserve', 'payments.emailLink'],
    isForStripe: true,
    weight: 4,
    can: hasKey,
    async run(window) {
      const until = inSomeSeconds(window)
      const reserved = await newOrder(window, 'reserve', (seller, from) =>
        window.terminal.selling.reserve(seller, { ...from, until }),
      )
      if (!reserved || !(await emailLink(window, reserved.orderId))) return
      if (window.random.below(4) > 0) await pay(window, window.visits.pop())
    },
  },
  {
    name: 'email a payment link',
    writes: ['payments.emailLink'],
    isForStripe: true,
    weight: 2,
    can: window => hasKey(window) && hasReserved(window),
    async run(window) {
      const reserved = await aReservation(window)
      if (reserved) await emailLink(window, reserved.orderId)
    },
  },
  {
    // Whatever has happened to the order since the page was opened, the customer pays.
    name: 'pay on a page that was left open',
    isForStripe: true,
    weight: 3,
    can: ({ visits }) => visits.length > 0,
    run: window => pay(window, window.visits.splice(window.random.below(window.visits.length), 1)[0]),
  },
  {
    name: 'open a link again',
    isForStripe: true,
    weight: 1,
    can: window => links(window).length > 0,
    run: window => visit(window, window.random.pick(links(window))),
  },
  {
    name: 'sell at a Stripe reader',
    writes: ['selling.beginPayment'],
    isForStripe: true,
    weight: 3,
    can: hasKey,
    async run(window) {
      let paying = await newOrder(window, 'begin to pay by card', async (seller, from, dueMinor) =>
        window.terminal.selling.beginPayment(seller, { ...from, payments: await cardsFor(window, dueMinor) }),
      )
      while (paying && openCard(paying)) paying = await chargeAtReader(window, paying)
    },
  },
  {
    name: 'refund a performance through Stripe',
    writes: ['payments.refundPerformance'],
    isForStripe: true,
    weight: 3,
    can: window => hasKey(window) && owedByEvent(window).length > 0,
    run(window) {
      const batch = { ...window.random.pick(owedByEvent(window)), operationId: newId() }
      return unchecked(window, 'refund a performance through Stripe', () =>
        window.terminal.payments.refundPerformance(manager, batch),
      )
    },
  },
  {
    name: 'poll Stripe’s events',
    isForStripe: true,
    weight: 1,
    can: hasKey,
    run: window => unchecked(window, 'poll Stripe’s events', () => makePollDue(window.terminal)),
  },
] satisfies ChaosOperation[]

/** Saves waiting for up to ten minutes. */
export const makePollDue = (terminal: Parameters<typeof changeStatus>[0]) =>
  changeStatus(terminal, () => ({ checkedAt: undefined }))

const address = { country: 'IE', line1: 'Quay 1', city: 'Cork', postal_code: 'T12' }

type Make = Parameters<typeof order>[3]

/** Makes an order from a new basket. Some orders are for the performances that get postponed or cancelled. */
async function newOrder(
  window: ChaosWindow,
  operation: string,
  make: (...given: [...Parameters<Make>, dueMinor: number]) => ReturnType<Make>,
): Promise<Order | undefined> {
  const { random } = window
  const { eventId } = random.pick([venue.postponed, venue.postponed, venue.calledOff])
  const atRisk = placesOfType(window, { eventId, ticketType: venue.floor.ticketType }, 2)
  const ids = newIds()
  const held = await openBasket(window, 'hold', ids, random.pick([atRisk, something(window)]))
  if (held.outcome !== 'ok') return undefined
  const basket = { ...ids, lines: held.value.lines }
  await order(window, basket, operation, (...given) => make(...given, totalMinor(window, basket.lines)))
  const made = window.sold.find(sale => sale.order.orderId === ids.orderId)?.order
  if (!made) await letGo(window, basket)
  return made
}

/** The customer opens the link at once, sometimes in two tabs. */
async function emailLink(window: ChaosWindow, orderId: string): Promise<boolean> {
  const { terminal, recorder, random } = window
  const operationId = newId()
  const told = await recorder.attempt('email a payment link', { does: 'nothing-checked' }, () =>
    terminal.payments.emailLink(terminal.seller, {
      orderId,
      operationId,
      address: `${operationId}@example.test`,
    }),
  )
  if (told.outcome === 'ok')
    for (let tabs = random.pick([1, 1, 2]); tabs > 0; tabs--) await visit(window, told.value)
  return told.outcome === 'ok'
}

async function visit({ visits }: ChaosWindow, { orderId, url }: { orderId: string; url: string }) {
  const page = await fetch(url)
  await page.text()
  visits.push({ orderId, url: page.url })
}

/** Usually a cashier opens the order soon afterwards. Otherwise only Stripe's events report the payment. */
async function pay(window: ChaosWindow, page: ChaosWindow['visits'][number] | undefined): Promise<void> {
  if (!page) return
  const { terminal, random } = window
  const body = new URLSearchParams({ card: random.below(8) === 0 ? 'declined' : 'good' })
  await (await fetch(page.url, { method: 'POST', body })).text()
  if (random.below(4) === 0) return
  await unchecked(window, 'check a payment link', () => terminal.payments.check(page))
  const [now] = await ordersFrom(terminal, page.orderId, 1)
  if (now) note(window, now)
}

/**
 * Plays the part of the reader's driver. If Stripe does not give the outcome, the card is left to a cashier's word.
 * @returns the order, once the outcome has been recorded
 */
async function chargeAtReader(window: ChaosWindow, paying: Order): Promise<Order | undefined> {
  const { stripe, replica, selling, seller } = window.terminal
  const { orderId } = paying
  const { paymentId = '', amountMinor: amount = 0 } = openCard(paying) ?? {}
  const metadata = { venue: venueMarkOf(replica.state), order: orderId, payment: paymentId }
  const told = await window.recorder.attempt('charge at a reader', { does: 'nothing-checked' }, () =>
    stripe.call(async ({ terminal: { locations, readers }, paymentIntents }) => {
      const { id: location } = await locations.create({ display_name: 'Foyer', address })
      const reader = await readers.create({ registration_code: 'simulated-wpe', location })
      const wanted = { amount, currency: 'eur', metadata }
      const { id } = await paymentIntents.create({
        ...wanted,
        allowed_payment_method_types: ['card_present'],
      })
      await readers.processPaymentIntent(reader.id, { payment_intent: id })
      window.standIn?.present(reader.id)
      for (let polls = 0; polls < 20; polls++, await pause(50))
        if ((await paymentIntents.retrieve(id)).status === 'succeeded') return id
      return void (await paymentIntents.cancel(id))
    }),
  )
  if (told.outcome !== 'ok') return undefined
  const word = told.value
    ? ({ outcome: 'charged', reference: told.value, stripe: { intentId: told.value } } as const)
    : ({ outcome: 'not-charged' } as const)
  let after: Order | undefined
  await change(window, 'the last word on a card', orderId, async step => {
    after = await selling.settleStripePayment(seller, { ...step, paymentId, by: 'device', ...word })
    return after
  })
  return after
}
