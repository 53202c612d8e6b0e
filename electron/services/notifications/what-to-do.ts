import { calledOffMinor, isCalledOff, lossesAt, paysOtherDate } from '#shared/cancelling/called-off'
import { mayGiveUp } from '#shared/cancelling/postponed'
import { amountOf } from '#shared/drawers/figures'
import type { Event } from '#shared/events/event'
import { catalogueFor, type Locale } from '#shared/languages/all'
import { movesOf } from '#shared/moves/moved-tickets'
import type { NewsOf, NotificationContent } from '#shared/notifications/news'
import { depositedMinor } from '#shared/orders/deposits'
import type { Order, Refund } from '#shared/orders/order'
import { isSomething, keptLines } from '#shared/orders/order-rules'
import { dueFromThirdParty, isOwnMethod, isThirdParty, thirdPartyOf } from '#shared/orders/payment-methods'
import { shopThatPays, shopThatTook } from '#shared/orders/shop-money'
import { isReadyForStripe, replacesFailed } from '#shared/orders/stripe-refunds'
import { wayBack, waysOwed } from '#shared/orders/way-back'
import { sum } from '#shared/orders/worth'
import { hasKey } from '../../terminal/shops'
import type { Uses } from '../../terminal/uses'
import { otherDatesOf } from '../orders'

/** Whether the venue sends this refund due through Stripe with all the others for its performance. */
const comesUnasked = (order: Order, refund: Refund): boolean =>
  isReadyForStripe(order, refund) && isCalledOff(order, refund) && !replacesFailed(order, refund)

/** The paragraphs that tell a customer what a news item means for their payments and refunds, and what they can do. */
export function whatToDo(
  sources: Uses<'replica' | 'clock'>,
  told: NotificationContent,
  orders: readonly Order[],
  reader: Locale,
): string[] {
  const { guestMailText: text, newsText, format } = catalogueFor(reader)
  const { state } = sources.replica
  /** If a shop took the payment, the shop must refund it. */
  const isPaidAtShop = (order: Order) =>
    order.payments.some(payment => hasKey(state, shopThatTook(order, payment)))
  const money = ({ currency }: Order, refunds: readonly Pick<Refund, 'amountMinor'>[]) =>
    format.formatMoney(sum(refunds.map(refund => refund.amountMinor)), currency)
  const ways = (order: Order, paid: readonly Refund[]) =>
    paid.flatMap(refund => {
      const newGift = refund.newGiftMinor
        ? [text.newGift(money(order, [{ amountMinor: refund.newGiftMinor }]))]
        : []
      if (paysOtherDate(order, refund)) return text.otherDate(money(order, [refund]))
      if (refund.method === 'donation') return text.donated(money(order, [refund]))
      if (isThirdParty(refund)) return text.byAgency(money(order, [refund]), order.sellerName)
      // When refunds share a new gift card, the first one carries the card's full amount.
      const isOnNewCard = paid.some(one => one.newGiftMinor && one.reference === refund.reference)
      if (isOnNewCard) return newGift
      const [{ method }, amount] = [wayBack(refund), money(order, [refund])]
      return isOwnMethod(method)
        ? text.byOwnMethod(amount, refund.methodName ?? '')
        : text.ways[method](amount)
    })
  const cardNeeded = (due: readonly Pick<Refund, 'stripe'>[]) =>
    due.some(({ stripe }) => stripe?.isInterac) ? [text.bringCard] : []
  const choices = (event: Event) =>
    text.choices[otherDatesOf(sources, event).length > 0 ? 'withDate' : 'withoutDate']

  /** Each function returns the facts about one order, and advice on what to do. */
  type OrderUpdate = { facts: string[]; advice?: string | undefined }

  function cancelled(order: Order, event: Event): OrderUpdate {
    // The cancellation has not been applied to this order yet.
    const kept = keptLines(order).filter(line => line.eventId === event.eventId)
    if (kept.length > 0 && order.status !== 'sold') return { facts: [text.unsettled(order.number)] }
    const losses = lossesAt(order, event)
    const refunds = losses.flatMap(loss => loss.refunds).filter(isSomething)
    const paid = refunds.filter(refund => refund.status !== 'due')
    const unpaid = refunds.filter(refund => refund.status === 'due')
    const coming = kept.length > 0 ? waysOwed(order, calledOffMinor(order, kept), { lines: kept }) : []
    const toCard = [
      ...unpaid.filter(refund => comesUnasked(order, refund)),
      ...coming.filter(part => isReadyForStripe(order, part)),
    ]
    const due = [...unpaid, ...coming].filter(part => isSomething(part) && !toCard.includes(part))
    const facts = paid.length > 0 ? [text.ofOrder(order.number, ways(order, paid).join(' '))] : []
    if (toCard.length > 0) facts.push(text.ofOrder(order.number, text.willGoToCard(money(order, toCard))))
    if (losses.some(loss => loss.exchange)) facts.push(text.ofOrder(order.number, text.exchanged))
    const deposit = { amountMinor: order.status === 'reserved' ? depositedMinor(order) : 0 }
    const nothingDue = isSomething(deposit)
      ? text.depositStays(order.number, money(order, [deposit]))
      : text.nothingPaid(order.number)
    if (due.length === 0) return { facts: facts.length > 0 ? facts : [nothingDue] }
    const byAgency = amountOf(dueFromThirdParty(order).filter(refund => refunds.includes(refund)))
    if (byAgency === amountOf(due))
      return {
        facts: [...facts, text.ofOrder(order.number, text.byAgency(money(order, due), order.sellerName))],
      }
    return {
      facts: [...facts, newsText.dueBack(order.number, money(order, due)), ...cardNeeded(due)],
      advice: isPaidAtShop(order) ? text.askShop : text.choose(choices(event)),
    }
  }

  function whatStays(order: Order, { eventId }: Event): string[] {
    const { number, invoice, cancelled = [] } = order
    const { season } =
      [...order.lines, ...cancelled.flatMap(cancellation => cancellation.lines)].find(
        line => line.eventId === eventId && line.season,
      ) ?? {}
    const others = keptLines(order).filter(line => line.eventId !== eventId)
    const isOfSeason = season && others.some(line => line.season?.packageId === season.packageId)
    return [
      invoice?.cancelled && text.invoiceCancelled(invoice.number),
      others.length > 0 && text.othersStay(number, others.length),
      isOfSeason && order.status === 'sold' && text.seasonStays(season.name),
    ].flatMap(sentence => sentence || [])
  }

  /** Merely correcting the start time does not entitle the customer to a refund. */
  function rescheduled(order: Order, event: Event): OrderUpdate {
    const lines = mayGiveUp(order, event, sources.clock.now())
    const amountMinor = lines.length > 0 ? calledOffMinor(order, lines) : 0
    const isReserved = order.status === 'reserved' && !order.invoice
    const stands = (isReserved ? text.reservationMoved : text.staysValid)(order.number)
    if (amountMinor === 0) return { facts: [stands], advice: text.cannotCome }
    if (thirdPartyOf(order)) return { facts: [stands], advice: text.askAgency(order.sellerName) }
    return {
      facts: [`${stands} ${text.mayHaveBack(money(order, [{ amountMinor }]))}`],
      advice: isPaidAtShop(order) ? text.askShopBeforeDoors : text.chooseBeforeDoors(choices(event)),
    }
  }

  function refunded(order: Order, { refundIds, isDue, isDonated }: NewsOf<'refunded'>): OrderUpdate {
    const refunds = order.refunds.filter(refund => refundIds.includes(refund.refundId))
    const hasReturned = order.status === 'void' || refunds.some(refund => refund.lines.length > 0)
    const donations = (order.goods ?? [])
      .filter(
        ({ kind, returnedIn }) =>
          kind === 'donation' && refunds.some(refund => refund.operationId === returnedIn),
      )
      .map(({ priceMinor }) => ({ amountMinor: priceMinor }))
    const facts = [
      ...(isDue || isDonated ? [] : ways(order, refunds)),
      ...(isDue && refunds.some(refund => replacesFailed(order, refund)) ? [text.refundFailed] : []),
      ...(isDue ? cardNeeded(refunds) : []),
      ...(donations.length > 0
        ? [hasReturned ? text.donationBack(money(order, donations)) : text.wasDonation]
        : []),
      ...(hasReturned ? [text.returned(keptLines(order).length)] : []),
    ]
    const byAgency = dueFromThirdParty(order).filter(refund => refunds.includes(refund))
    if (isDue && byAgency.length === refunds.length)
      return { facts: [...facts, text.byAgency(money(order, byAgency), order.sellerName)] }
    if (isDue && refunds.every(refund => comesUnasked(order, refund)))
      return { facts: [...facts, text.willGoToCard(money(order, refunds))] }
    const isShops = refunds
      .map(refund => shopThatPays(order, refund))
      .some(shop => (isDue ? hasKey(state, shop) : shop))
    return { facts, advice: isShops ? text.askShop : isDue ? text.askBoxOffice : undefined }
  }

  /** Staff may have printed the new tickets before this email is sent. */
  function reseated(order: Order, { eventId }: NewsOf<'reseated'>): OrderUpdate {
    const isReplaced = keptLines(order).some(line => {
      const { issue } = movesOf(order, line).at(-1) ?? {}
      return line.eventId === eventId && issue !== undefined && issue < (line.issue ?? 1)
    })
    return { facts: [], advice: isReplaced ? text.oldTicketsReplaced : text.oldTicketsValid }
  }

  const event = state.inventories.get(String(told.eventId))?.event?.value
  const all = orders.flatMap((order): OrderUpdate | [] => {
    if (told.is === 'refunded') return refunded(order, told)
    if (told.is === 'cancelled' && event) {
      const { facts, advice } = cancelled(order, event)
      return { facts: [...facts, ...whatStays(order, event)], advice }
    }
    if (told.is === 'rescheduled' && event) return rescheduled(order, event)
    return told.is === 'reseated' && order.status === 'sold' ? reseated(order, told) : []
  })
  // Each piece of advice appears once, after the orders that it applies to.
  return [...new Set(all.map(item => item.advice))].flatMap(advice => [
    ...all.flatMap(item => (item.advice === advice ? item.facts : [])),
    ...(advice ? [advice] : []),
  ])
}
