import { groupsOf } from '#shared/base/groups'
import { addressFormFor, addressLines } from '#shared/base/postal-address'
import { taxNumberName } from '#shared/base/region'
import { goodsRows, hasDonation, leftAsDonationMinor } from '#shared/codes/goods'
import type { DocumentLine } from '#shared/drawers/paper/index'
import { depositedMinor, restMinor } from '#shared/orders/deposits'
import { originOf } from '#shared/orders/elsewhere'
import { addedTaxesIn, percentOf } from '#shared/orders/extras'
import { feesByName } from '#shared/orders/fees'
import { noPostalCode } from '#shared/orders/invoice'
import { type Order, type Payment, type TicketLine, ticketsMinor } from '#shared/orders/order'
import { goodsMinor, keptLines, nameOn } from '#shared/orders/order-rules'
import { hasValidTickets, stateOf } from '#shared/orders/order-states'
import { isOwnMethod } from '#shared/orders/payment-methods'
import { isFailedRefund } from '#shared/orders/stripe-refunds'
import { rateOn, taxesIn, taxKindsIn, taxOn } from '#shared/orders/taxes'
import { inListOrder, seasonTicketOf, seasonTicketsIn, seatName, usualSeatOf } from '#shared/seasons/card'
import { handedMinor, movedMinor } from '#shared/selling/cash'
import { whereabouts } from './places'
import { type DocumentVenue, issuerOf } from './venue'
import { wordingOf } from './wording'

/** A labelled amount. */
export interface TotalLine {
  name: string
  amount: string
}

/** Tickets or goods of one kind. */
export interface BillItem {
  quantity: number
  name: string
  /** The location and time. */
  detail: string
  each: string
  amount: string
}

/** The text of a receipt or an invoice. */
export interface BillDocument {
  venue: DocumentVenue
  /** The venue's tax number and bank account, one per line. */
  issuer: string[]
  title: string
  number: string
  /** The word that marks a copy. */
  copy?: string
  facts: { label: string; value: string }[]
  /** The lines of the billing name and address. */
  billTo: string[]
  /** The heading of the items column. */
  itemsName: string
  items: BillItem[]
  /** Subtotals for tickets, discounts, fees and added taxes. Empty if the total consists only of tickets. */
  sums: TotalLine[]
  total: TotalLine
  /** The taxes included in the total. */
  taxes: TotalLine[]
  /** Payments, refunds and the amount still due. */
  settlement: TotalLine[]
  /** The signing device's output for each receipt. */
  signatures?: DocumentLine[]
  /** The caption under the customer's signature line. */
  toSign?: string
  /** The application and its version. */
  madeWith?: string | undefined
  closing: string
  /** The order number, for scanning. */
  code: string
}

/**
 * The receipt for an order in its current state.
 * @param isMoved whether a performance's start has changed since the sale
 */
export function receiptPaper(order: Order, venue: DocumentVenue, isMoved = false): BillDocument {
  const { text, stateWords, shortDate, timeOfDay } = wordingOf(venue)
  const deposit = stateOf(order).owes
    ? order.payments.findLast(payment => payment.isDeposit && !payment.isCreditTakenBack && payment.receipt)
    : undefined
  const name = nameOn(order)
  const at = deposit?.at ?? order.settledAt ?? order.startedAt
  const when = (instant: string) => `${shortDate(instant)}, ${timeOfDay(instant)}`
  const exchanges = hasValidTickets(order) ? (order.exchanges ?? []) : []
  const changedAt = [...exchanges, ...order.refunds]
    .map(step => step.at)
    .filter(time => time > at)
    .sort()
    .at(-1)
  const madeAtTill = originOf(order).till
  const { till } = originOf({ terminalId: order.settledBy ?? order.terminalId })
  const bill = common(order, venue)
  const givenUp = exchanges.flatMap(exchange =>
    uncountedItemsOf(order, exchange.from, text.givenInExchange(when(exchange.at)), venue),
  )
  const until = order.status === 'reserved' && !deposit && !order.invoice && order.reservedUntil
  return {
    ...bill,
    items: [...bill.items, ...givenUp],
    title: hasValidTickets(order)
      ? changedAt || isMoved
        ? text.updatedReceipt
        : isTaxInvoice(order, venue)
          ? text.taxInvoice
          : text.receipt
      : deposit
        ? text.depositReceipt
        : stateWords[order.status],
    number: deposit?.receipt ?? (receiptNumbers(order) || order.number),
    facts: [
      { label: text.order, value: order.number },
      // An imported file may have contained only the date of the sale, without a time.
      { label: text.date, value: !madeAtTill && at === order.startedAt ? shortDate(at) : when(at) },
      { label: text.servedBy, value: order.sellerName },
      // There is only room for four facts, and the receipt number already identifies the till.
      ...(changedAt
        ? [{ label: text.lastChange, value: when(changedAt) }]
        : till
          ? [{ label: text.till, value: till }]
          : []),
    ],
    billTo:
      (stateOf(order).owes || hasDonation(order) || leftAsDonationMinor(order) > 0) && name ? [name] : [],
    closing: until ? text.keptUntil(when(until)) : thanksFor(order, venue, changedAt),
  }
}

/** An Australian business can reclaim GST only with a document that has this title. */
const isTaxInvoice = (order: Order, { region }: DocumentVenue) =>
  region?.country === 'AU' && taxKindsIn(order).hasIncluded

/** Tickets that a document lists but does not include in its total. */
export const uncountedItemsOf = (
  order: Order,
  lines: TicketLine[],
  why: string,
  venue: DocumentVenue,
): BillItem[] =>
  itemsOf({ ...order, lines, refunds: [] }, venue).map(item => ({
    ...item,
    detail: `${why} · ${item.detail}`,
    amount: '–',
  }))

/**
 * Omit the thanks once the order has ended or its performance is over. Omit the venue's note too, as it may say "enjoy
 * the show".
 */
function thanksFor(order: Order, venue: DocumentVenue, changedAt?: string): string {
  const { text } = wordingOf(venue)
  if (order.lines.length === 0) return venue.note ?? text.plainThanks
  const isToCome = keptLines(order).some(
    ({ eventStart }) => !changedAt || Date.parse(eventStart) > Date.parse(changedAt),
  )
  return isToCome ? (venue.note ?? text.thanks) : text.plainThanks
}

/** An order's invoice, or undefined if it has none. */
export function invoicePaper(order: Order, venue: DocumentVenue): BillDocument | undefined {
  const { text, longDate, shortDate, countryName } = wordingOf(venue)
  const { invoice } = order
  if (!invoice) return undefined
  const { buyer } = invoice
  const dueDate = longDate(invoice.dueAt)
  const bill = common(order, venue)
  // Only a cancelled performance changes an invoice.
  const gone = (order.cancelled ?? []).flatMap(({ lines, at }) =>
    uncountedItemsOf(order, lines, text.cancelledOn(shortDate(at)), venue),
  )
  const closing = stateOf(order).owes ? text.payBy(dueDate) : thanksFor(order, venue)
  return {
    ...bill,
    items: [...bill.items, ...gone],
    title: invoice.cancelled
      ? text.cancelledInvoice
      : gone.length > 0
        ? text.correctedInvoice
        : isTaxInvoice(order, venue)
          ? text.taxInvoice
          : text.invoice,
    number: invoice.number,
    facts: [
      { label: text.order, value: order.number },
      { label: text.issued, value: shortDate(invoice.issuedAt) },
      { label: text.due, value: shortDate(invoice.dueAt) },
      ...(buyer.reference ? [{ label: text.yourReference, value: buyer.reference }] : []),
    ],
    billTo: [
      buyer.name,
      ...addressLines(
        {
          address: [buyer.street, buyer.street2].filter(Boolean).join('\n'),
          city: buyer.city,
          state: buyer.state,
          postalCode: buyer.postalCode === noPostalCode ? '' : buyer.postalCode,
          country: countryName(buyer.country),
        },
        addressFormFor(buyer.country, venue.region),
        { isCompact: !venue.region },
      ),
      ...(buyer.taxId ? [text.taxId(buyer.taxId, taxNumberName(venue.region))] : []),
    ],
    closing: gone.length > 0 ? `${text.replacesInvoice(shortDate(invoice.issuedAt))} ${closing}` : closing,
  }
}

export function common(order: Order, venue: DocumentVenue) {
  const { text, methodWords, formatMoney, named } = wordingOf(venue)
  const money = (minor: number) => formatMoney(minor, order.currency)
  const less = (minor: number) => `−${money(minor)}`
  const fees = feesByName(order.fees)
  const donatedMinor = goodsMinor(order.goods?.filter(({ kind }) => kind === 'donation'))
  const donated = (name: string) => (donatedMinor > 0 ? [{ name, amount: money(donatedMinor) }] : [])
  const othersMinor = ticketsMinor(order.goods ?? []) - donatedMinor
  const added = addedTaxesIn(order)
  const taxes = taxesIn(order).flatMap(({ name, basisPoints, amountMinor, grossMinor }) => [
    { name: text.includes(named(name), basisPoints), amount: money(amountMinor) },
    { name: text.net, amount: money(grossMinor - amountMinor) },
  ])
  const adjusted = order.discounts.length + fees.length + added.length > 0
  return {
    venue,
    issuer: issuerOf(venue),
    itemsName: order.goods ? text.items : text.tickets,
    items: [...itemsOf(order, venue), ...goodsItemsOf(order, venue)],
    sums: adjusted
      ? [
          ...(order.lines.length > 0
            ? [{ name: text.subtotal, amount: money(ticketsMinor(order.lines)) }]
            : []),
          ...order.discounts.map(({ name, code, amountMinor }) => ({
            name: text.discount(name, code),
            amount: less(amountMinor),
          })),
          ...fees.map(({ name, amountMinor }) => ({ name: named(name), amount: money(amountMinor) })),
          ...(othersMinor > 0 ? [{ name: text.goods, amount: money(othersMinor) }] : []),
          ...added.map(({ name, rate, amountMinor }) => ({
            name: text.addedTax(named(name), percentOf(rate)),
            amount: money(amountMinor),
          })),
          ...donated(methodWords.donation),
        ]
      : [],
    total: { name: text.total, amount: money(order.totalMinor) },
    taxes: order.taxExemption
      ? [{ name: text.exempt(order.taxExemption), amount: '' }]
      : taxes.length > 0
        ? [...taxes, ...donated(text.untaxedDonation)]
        : [],
    settlement: settlementOf(order, venue),
    code: order.number,
  }
}

function itemsOf(order: Order, venue: DocumentVenue): BillItem[] {
  const { text, formatMoney, named, shortDate, timeOfDay } = wordingOf(venue)
  // An invoice stays as it was issued.
  const kept = new Set(hasValidTickets(order) && !order.invoice ? keptLines(order) : order.lines)
  const hasSeveralRates = new Set(order.lines.map(line => rateOn(line, order))).size > 1
  // A season ticket is a single item as long as it has all its dates, unless tax must be shown per date.
  const whole = [...kept].filter(
    line => !hasSeveralRates && seasonTicketOf([...kept], line).length === line.season?.dates,
  )
  const others = inListOrder(order.lines).filter(line => !whole.includes(line))
  const kinds = groupsOf(others, line => {
    const { eventId, ticketType, priceType, priceMinor } = line
    return [
      eventId,
      ticketType,
      priceType,
      priceMinor,
      rateOn(line, order),
      kept.has(line),
      line.season?.packageId,
    ].join(' ')
  })
  const singles = [...kinds.values()].flatMap(lines => {
    const [first] = lines
    if (!first) return []
    const { eventName, eventStart, ticketName, priceName, priceMinor } = first
    const location = venue.locations?.get(first.eventId)
    const tax = hasSeveralRates && taxOn(first, order)
    const when = `${shortDate(eventStart)}, ${timeOfDay(eventStart)}`
    return {
      quantity: lines.length,
      name: named(eventName),
      detail: [
        ...(first.season ? [named(first.season.name)] : []),
        when,
        ...(location ? [named(location)] : []),
        `${named(ticketName)}, ${named(priceName)}`,
        whereabouts(lines, venue),
        ...(tax ? [text.includes(named(tax.name), tax.basisPoints)] : []),
        ...(kept.has(first) ? [] : [text.returned]),
      ].join(' · '),
      each: formatMoney(priceMinor, order.currency),
      amount: formatMoney(priceMinor * lines.length, order.currency),
    }
  })
  return [...seasonItemsOf(whole, order.currency, venue), ...singles]
}

function seasonItemsOf(all: readonly TicketLine[], currency: string, venue: DocumentVenue): BillItem[] {
  const { formatMoney, named, shortDate } = wordingOf(venue)
  return seasonTicketsIn(all).flatMap(lines => {
    const line = usualSeatOf(lines) ?? lines[0]
    if (!line.season) return []
    const days = lines
      .map(line => line.eventStart)
      .sort()
      .map(shortDate)
    const amount = formatMoney(ticketsMinor(lines), currency)
    const detail = [
      `${named(line.ticketName)}, ${named(line.season.priceName)}`,
      whereabouts([line], venue),
      days.length > daysNamed ? `${days[0]} – ${days.at(-1)}` : days.join(', '),
      ...lines.flatMap(other =>
        seatName(other) === seatName(line)
          ? []
          : `${shortDate(other.eventStart)}: ${whereabouts([other], venue)}`,
      ),
    ]
    return { quantity: 1, name: named(line.season.name), detail: detail.join(' · '), each: amount, amount }
  })
}

/** This many dates fit in an item's detail line. */
const daysNamed = 8

function goodsItemsOf({ goods = [], currency, invoice }: Order, venue: DocumentVenue): BillItem[] {
  const { text, methodWords, formatMoney, named } = wordingOf(venue)
  const back = invoice ? [] : goods.filter(item => item.returnedIn)
  const rows = [goods.filter(item => !back.includes(item)), back].flatMap(goodsRows)
  return rows.map(({ line, line: { kind, name, code, tax, priceMinor }, count, sumMinor }) => ({
    quantity: count,
    name: name ? named(name) : methodWords[kind === 'donation' ? kind : 'gift'],
    detail: [
      code ? text.giftDetail(tailOf(code)) : tax && text.includes(named(tax.name), tax.basisPoints),
      back.includes(line) && text.returned,
    ]
      .filter(Boolean)
      .join(' · '),
    each: formatMoney(priceMinor, currency),
    amount: formatMoney(sumMinor, currency),
  }))
}

/** Payments and change, refunds, and the amount still due. */
function settlementOf(order: Order, venue: DocumentVenue): TotalLine[] {
  const { payments, refunds, currency } = order
  const { text, methodLabel, formatMoney } = wordingOf(venue)
  const money = (minor: number) => formatMoney(minor, currency)
  const taken = payments.filter(payment => payment.status !== 'declined' && payment.status !== 'pending')
  // A deposit shows the amount kept, not the cash tendered.
  const changeOf = (visit: Payment[]) =>
    visit
      .filter(({ isDeposit }) => !isDeposit)
      .reduce((sum, { tenderedMinor, amountMinor }) => sum + (tenderedMinor ?? amountMinor) - amountMinor, 0)
  const visits = [...new Set(taken.map(({ receipt }) => receipt))].map(number =>
    taken.filter(({ receipt }) => receipt === number),
  )
  /** A refund that the customer has donated to the venue moves no money, so its amount is shown outside the amount column. */
  const refunded = (
    by: Pick<Payment, 'method' | 'methodName'>,
    isDue: boolean,
    minor: number,
    receipt?: string,
  ): TotalLine => {
    const isLeft = by.method === 'donation'
    const name = isLeft
      ? `${text.leftAsDonation}: ${money(minor)}`
      : (isDue ? text.refundDue : text.refunded)(methodLabel(by))
    return { name: [name, receipt].filter(Boolean).join(' · '), amount: isLeft ? '' : `−${money(minor)}` }
  }
  const toPay = {
    name: depositedMinor(order) > 0 ? text.leftToPay : text.toPay,
    amount: money(restMinor(order)),
  }
  const rounding = (minor = 0) =>
    minor === 0 ? [] : [{ name: text.rounding, amount: `${minor < 0 ? '−' : '+'}${money(Math.abs(minor))}` }]
  return [
    ...taken.flatMap(({ roundingMinor }) => rounding(roundingMinor)),
    ...visits.flatMap(visit => [
      ...visit
        .filter(payment => handedMinor(payment) > 0)
        .map(payment => ({
          name: isFailedRefund(payment)
            ? text.refundFailed
            : payment.isDeposit
              ? text[payment.isCreditTakenBack ? 'creditTaken' : 'deposit'](paymentName(payment, venue))
              : paymentName(payment, venue),
          amount: money(payment.isDeposit ? movedMinor(payment) : handedMinor(payment)),
        })),
      ...(changeOf(visit) > 0 ? [{ name: text.change, amount: money(changeOf(visit)) }] : []),
    ]),
    ...payments.flatMap(({ method, status: stands, amountMinor }) =>
      stands === 'refund-due' || stands === 'refunded'
        ? [refunded({ method }, stands === 'refund-due', amountMinor)]
        : [],
    ),
    ...refunds.map(refund => refunded(refund, refund.status === 'due', refund.amountMinor, refund.receipt)),
    ...refunds.flatMap(({ roundingMinor = 0 }) => rounding(-roundingMinor)),
    ...(stateOf(order).owes ? [toPay] : []),
  ]
}

/** A gift card's code is as good as cash, so print only enough of it to tell two cards apart. */
const tailOf = (code: string) => code.slice(-4)

function paymentName(payment: Payment, venue: DocumentVenue): string {
  const { method, cardLastFour, reference } = payment
  const label = wordingOf(venue).methodLabel(payment)
  const tail = method === 'gift' ? reference && tailOf(reference) : cardLastFour
  if ((method === 'transfer' || isOwnMethod(method)) && reference) return `${label} ${reference}`
  return tail ? `${label} ···· ${tail}` : label
}

/** The receipt numbers of the payments, without duplicates. */
function receiptNumbers({ payments, refunds, exchanges = [] }: Order): string {
  // An exchange for cheaper tickets changes the total, so its receipt number goes in the heading too.
  const lowering = refunds.filter(refund =>
    exchanges.some(({ operationId }) => operationId === refund.operationId),
  )
  return [...new Set([...payments, ...lowering].flatMap(({ receipt }) => (receipt ? [receipt] : [])))].join(
    ', ',
  )
}
