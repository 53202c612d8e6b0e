import type { Order } from '#shared/orders/order'
import { openCard } from '#shared/orders/order-rules'
import { type Facts, ownersOf } from '../reading/facts'
import type { Read } from '../reading/read'
import type { Rule } from '../rule'

const sum = (amounts: readonly { amountMinor: number }[]) =>
  amounts.reduce((total, { amountMinor }) => total + amountMinor, 0)

const orderTotal: Rule<Read<Order>> = {
  name: 'order-total',
  sentence:
    "An order's total is its lines less discounts plus fees and goods; the tax in it is no more than that.",
  *findings({ key, value: { lines, goods = [], discounts, fees, taxes, totalMinor } }) {
    const linesMinor = [...lines, ...goods].reduce((total, { priceMinor }) => total + priceMinor, 0)
    const owedMinor = linesMinor - sum(discounts) + sum(fees)
    if (owedMinor !== totalMinor)
      yield { keys: [key], detail: `its total is ${totalMinor}, and its lines make ${owedMinor}` }
    if (sum(taxes) > totalMinor)
      yield { keys: [key], detail: `${sum(taxes)} of tax in a total of ${totalMinor}` }
  },
}

/** Why the payments do not fit the order's status, if they do not. `captured` and `returned` are in minor units. */
function whyNotPaid(order: Order, captured: number, returned: number): string | undefined {
  const { status, totalMinor, refunds, goods = [] } = order
  // A refund without tickets or goods comes from an exchange for cheaper ones, or is a deposit that was too high.
  const returning = new Set([
    ...refunds.flatMap(one => (one.lines.length > 0 ? [one.operationId] : [])),
    ...goods.map(({ returnedIn }) => returnedIn),
  ])
  const lowered = sum(refunds.filter(({ operationId }) => !returning.has(operationId)))
  if (returned > captured) return `${returned} returned of ${captured} taken`
  switch (status) {
    case 'sold':
      return captured - lowered === totalMinor
        ? undefined
        : `${captured - lowered} taken for a total of ${totalMinor}`
    case 'paying':
    case 'reserved':
      return captured - returned <= totalMinor ? undefined : `${captured} taken, and ${totalMinor} due`
    case 'other':
      return 'is in a state that this release does not know: audit it with the release that wrote it'
    case 'released':
    case 'void':
      return captured === returned ? undefined : `${status}, and ${captured - returned} was kept`
  }
}

const orderPaid: Rule<Read<Order>> = {
  name: 'order-paid',
  sentence:
    'What was taken for a sold order, less what went back of exchanges and deposits, is its total; for one not paid yet it is no more; ' +
    'of one that was let go nothing is kept; and no more is returned than was taken.',
  *findings({ key, value: order }) {
    const captured = sum(order.payments.filter(({ status }) => status === 'captured'))
    const detail = whyNotPaid(order, captured, sum(order.refunds))
    if (detail) yield { keys: [key], detail }
  },
}

const cashTendered: Rule<Read<Order>> = {
  name: 'cash-tendered',
  sentence: 'What was handed over in cash is no less than what it paid.',
  *findings({ key, value: { payments } }) {
    for (const { method, amountMinor, tenderedMinor = amountMinor } of payments)
      if (method === 'cash' && tenderedMinor < amountMinor)
        yield { keys: [key], detail: `${tenderedMinor} handed over for ${amountMinor}` }
  },
}

const cardWaits: Rule<Read<Order>> = {
  name: 'card-waits',
  sentence:
    'An order that is being paid waits for a card; one that is reserved, or was let go, waits for none: its places may be gone.',
  *findings({ key, value: order }) {
    const { status } = order
    const card = openCard(order)
    if (status === 'paying' && !card) yield { keys: [key], detail: 'is being paid, and waits for no card' }
    if (card && (status === 'reserved' || status === 'released'))
      yield { keys: [key], detail: `is ${status}, and ${card.amountMinor} may be charged for it` }
  },
}

/** Checked for each order as it is read. */
export const moneyRules = [orderTotal, orderPaid, cashTendered, cardWaits]

export const oneCurrency: Rule<Facts> = {
  name: 'one-currency',
  sentence: 'A basket or an order is in the currency of every event in it.',
  *findings(facts) {
    for (const { key, currency, keeps } of ownersOf(facts))
      for (const eventId of new Set(keeps.map(line => line.eventId))) {
        const other = facts.events.get(eventId)
        if (other !== undefined && other !== currency)
          yield { keys: [key], detail: `is in ${currency}, and event ${eventId} in ${other}` }
      }
  },
}
