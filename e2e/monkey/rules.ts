import { formatMoney } from '#shared/base/money'
import type { Order } from '#shared/orders/order'
import type { CounterState } from './desk'
import { needsItsKey } from './labelled'
import type { MonkeyTransition } from './moment'

const money = (minor: number) => formatMoney(minor, 'EUR')

/** The alert that explains why a press did nothing: a new alert, or any alert if the counter's state is unchanged. */
function whyNot({ before, now }: MonkeyTransition): string | undefined {
  const { alerts } = now.glance
  const isSame = JSON.stringify(before.desk) === JSON.stringify(now.desk)
  return alerts.find(alert => isSame || !before.glance.alerts.includes(alert))
}

/** Messages that should appear only when the till or the cluster is broken. */
const blames =
  /did not accept|went wrong on this till|this till’s log|connection to the till|no confirmation was received|confirmation was lost|confirmed after a delay|connection was interrupted|sale was interrupted|may or may not have gone through/i

/** Rule: a key does what its label promises, or an alert explains why not. */
function keepsPromise(judged: MonkeyTransition): string | undefined {
  const { before, now, promised, isShaken } = judged
  const sentence = whyNot(judged)
  if (sentence && blames.test(sentence) && !isShaken)
    return `nothing is wrong with the cluster, and the screen says “${sentence}”`
  // "The card was not charged" is not a valid explanation here, because the till recorded an answer that the cashier
  // never gave.
  const isMisheard = promised?.card === 'unanswered' && now.desk.card === 'declined'
  if (!promised || (sentence && !isMisheard)) return undefined
  // After a sale, the price keys return to the default zone. A cashier who has not looked up does not know its prices.
  if (
    promised.made > before.desk.made &&
    before.glance.promises.F1 !== now.glance.promises.F1 &&
    judged.presses.length > 1 &&
    now.desk.card === 'none'
  )
    return undefined
  const different = (Object.keys(promised) as (keyof CounterState)[]).filter(
    part => JSON.stringify(promised[part]) !== JSON.stringify(now.desk[part]),
  )
  if (different.length === 0) return undefined
  return different
    .map(
      part =>
        `${part} is ${JSON.stringify(now.desk[part])}, and the keys promised ${JSON.stringify(promised[part])}`,
    )
    .join('; ')
}

/** Rule: typed text ends up in the intended field or nowhere, never in another field. */
function keepsWords({ before, now, presses, promised }: MonkeyTransition): string | undefined {
  const texts = presses.flatMap(({ does }) => ('type' in does ? [does.type] : []))
  for (const text of texts) {
    const end = text.slice(-3)
    const fields = now.glance.fields.filter(
      ({ label, value }) =>
        value.endsWith(end) &&
        !before.glance.fields.some(field => field.label === label && field.value === value),
    )
    const stray = fields.find(({ label }) => promised?.field && label !== promised.field.label) ?? fields[1]
    if (stray) return `“${text}” was typed, and “${stray.value}” stands in “${stray.label}”`
  }
  return undefined
}

/** Rule: the basket, total, banner and map agree with the cluster. */
function agrees({ now: { glance, desk, books } }: MonkeyTransition): string | undefined {
  const { held, orders } = books
  if (glance.areSeats && desk.card === 'none' && glance.tickets !== held.tickets)
    return `the basket shows ${glance.tickets} seats, and the cluster holds ${held.tickets}`
  if (
    glance.areSeats &&
    glance.total !== '' &&
    !glance.hasExtras &&
    desk.card === 'none' &&
    desk.totalMinor !== held.totalMinor
  )
    return `the total is ${glance.total}, and the tickets in the cluster cost ${money(held.totalMinor)}`
  const told = orders.find(order => glance.lastSale.includes(order.number))
  if (told && bannerLies(told, glance.lastSale))
    return `“${glance.lastSale}” is told of an order that is ${told.status}`
  const free = books.places && books.places.all - books.places.claimed
  if (glance.left !== undefined && free !== undefined && glance.left !== free)
    return `${glance.left} places are shown as left, and the cluster has ${free}`
  if (glance.leftOnMap !== undefined && free !== undefined && glance.leftOnMap !== free)
    return `the map has ${glance.leftOnMap} free seats, and the cluster ${free}`
  return undefined
}

/** Whether the last-sale strip shows something false or outdated about the order. */
function bannerLies({ status, totalMinor, payments }: Order, told: string): boolean {
  if (/^Reserved|not paid yet/.test(told)) return status !== 'reserved' && status !== 'paying'
  const changes = payments.map(({ tenderedMinor = 0, amountMinor }) =>
    Math.max(0, tenderedMinor - amountMinor),
  )
  const changeMinor = changes.reduce((all, change) => all + change, 0)
  const true_ = [totalMinor, changeMinor, totalMinor + changeMinor]
  const sums = [...told.matchAll(/€([\d,]+(?:\.\d\d)?)/g)].map(
    ([, sum = '']) => Number(sum.replace(',', '')) * 100,
  )
  return status !== 'sold' || sums.some(sum => !true_.includes(Math.round(sum)))
}

/** Rule: cash enters or leaves the drawer only as shown on screen, and only with any required approval. */
function countsMoney({ before, now, presses }: MonkeyTransition): string | undefined {
  const { orders, steps, cashMinor } = now.books
  const done = steps.slice(before.books.steps.length)
  for (const { action, about, approvedBy } of done) {
    const order = orders.find(({ orderId }) => about.endsWith(orderId))
    if (order && givesAway(action, order) && approvedBy === undefined)
      return `a cashier’s ${action} of ${order.number} gave something away, and nobody said yes to it`
  }
  const moved = cashMinor - before.books.cashMinor
  // If several steps happen between two snapshots, the screen shows only the last. `keepsPromise` checks their total.
  if (moved === 0 || done.length > 1) return undefined
  // A cashier who opens an order without looking has already left the screen that showed the amount.
  if (presses.some(({ does }) => 'scan' in does || ('key' in does && does.key === 'Alt+c'))) return undefined
  const sum = money(Math.abs(moved))
  const sold = orders.find(({ number }) => now.glance.lastSale.includes(number))
  const tells = sold?.totalMinor === moved || [before, now].some(({ glance }) => glance.text.includes(sum))
  return tells
    ? undefined
    : `${sum} ${moved > 0 ? 'came into' : 'left'} the drawer, and the screen does not say so`
}

/** Whether a step needs supervisor approval. This is derived from the result, independently of the product's own table. */
function givesAway(action: string, { lines, exchanges = [] }: Order): boolean {
  const hasComp = lines.some(line => line.priceName === 'Comp' && line.priceMinor === 0 && !line.repriced)
  if (['sale', 'reservation', 'invoice-issued', 'payment-begun'].includes(action)) return hasComp
  if (action === 'exchange') return hasComp || (exchanges.at(-1)?.differenceMinor ?? 0) < 0
  return ['refund', 'swap', 'invoice-cancelled'].includes(action)
}

export const rules = { needsItsKey, keepsPromise, keepsWords, agrees, countsMoney }
