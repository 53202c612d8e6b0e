import type { Exchange, Order, Payment, Refund, TicketLine } from '../order'
import { goodsMinor, taxIn } from '../order-rules'
import { isRefundedBy, owedBy } from '../payment-methods'
import { rateOn } from '../taxes'
import { ticketIdOf } from '../ticket-id'
import { nothing, refundParts, sum, type Worth, worthIn, worthOf } from '../worth'
import { addFunding, allocate, Balances, type Limit, within } from './balances'
import type { Account, Funding, OrderEntry } from './entry'
import { ticketLinesOf } from './ticket-lines'

/** The step that entries are written for. */
export type Occasion = Pick<OrderEntry, 'step' | 'at'>

type Subject = Pick<OrderEntry, 'ticket' | 'item' | 'refund'>
type Freed = Pick<OrderEntry, 'amountMinor' | 'funding'>
type Amounts = Pick<Worth, 'paidMinor'> & Partial<Worth>

/** The amount that includes tax at the ticket's rate. */
const taxedPartOf = ({ paidMinor, extrasMinor = [] }: Worth) => paidMinor - sum(extrasMinor)

/** The rules for turning what happens to an order into entries. Each method appends to `entries`. */
export class OrderBook {
  readonly entries: OrderEntry[]
  private readonly order: Order
  private readonly balances: Balances
  private readonly paymentIds: string[]
  /** What the order's tickets, and separately its goods, have cost at each tax rate. */
  private readonly gross = new Map<string, number>()

  /** @param order the order after the steps to be booked, with the entries that it already has */
  constructor(order: Order) {
    const { entries = [], goods } = order
    this.order = order
    this.entries = [...entries]
    this.balances = new Balances(entries)
    this.paymentIds = order.payments.map(({ paymentId }) => paymentId)
    const lines = ticketLinesOf(order)
    const exchanges = new Set(order.exchanges?.map(({ operationId }) => operationId))
    for (const [n, { step = '', item, from, to, amountMinor, extrasMinor = [] }] of entries.entries()) {
      const line = lines[n]
      const taxedMinor = amountMinor - sum(extrasMinor)
      const isRefund = from === 'credit' && (to === 'due' || to === 'refunded')
      if (line && to === 'ticket') this.ticketTax(line, taxedMinor)
      if (line && (exchanges.has(step) ? from === 'ticket' : isRefund)) this.ticketTax(line, -taxedMinor)
      if (to === 'item' || from === 'item')
        this.taxOnTotal(
          'item',
          goods?.[item ?? -1]?.tax?.basisPoints,
          to === 'item' ? amountMinor : -amountMinor,
        )
    }
  }

  /** Books a payment once it has been taken. A charge that bought nothing becomes due under the payment's id. */
  receive(when: Occasion, { paymentId, status, amountMinor, isCreditTakenBack }: Payment): void {
    if (status === 'pending' || status === 'declined' || amountMinor === 0 || isCreditTakenBack) return
    const whole = () => [{ paidMinor: amountMinor }, { [paymentId]: amountMinor }] as const
    if (!(paymentId in this.balances.received)) this.move(when, {}, 'payer', 'credit', ...whole())
    if (status !== 'captured' && !this.hasRefund(paymentId))
      this.move(when, { refund: paymentId }, 'credit', 'due', ...whole())
  }

  /**
   * Spends the payments on the tickets and then on the goods. The earliest performance is funded first.
   * @param discounts the discounts on these tickets, if known
   */
  sell(
    when: Occasion,
    lines: readonly TicketLine[],
    totalMinor: number,
    discounts?: Order['discounts'],
  ): void {
    const { goods = [] } = this.order
    const worths = worthOf(this.order, lines, totalMinor - goodsMinor(goods), discounts)
    const credit = { ...this.balances.credit }
    const take = (amountMinor: number) => this.take(credit, amountMinor, this.paymentIds, within(credit))
    const tickets = lines.map((line, n) => ({ line, worth: worths[n] ?? nothing, ticket: ticketIdOf(line) }))
    // The order of the lines is lost in an exchange, so it must not decide which payment funds which ticket.
    const rank = ({ line, ticket }: (typeof tickets)[number]) => line.eventStart + ticket
    const inTurn =
      this.paymentIds.length > 1 ? tickets.toSorted((a, b) => (rank(a) < rank(b) ? -1 : 1)) : tickets
    const funding = new Map(inTurn.map(sold => [sold, take(sold.worth.paidMinor)]))
    for (const sold of tickets) this.addTicket(when, sold.line, sold.worth, funding.get(sold) ?? {})
    for (const [item, line] of goods.entries()) {
      const paidMinor = goodsMinor([line])
      const taxMinor = this.taxOnTotal('item', line.tax?.basisPoints, paidMinor)
      this.move(when, { item }, 'credit', 'item', { paidMinor, taxMinor }, take(paidMinor))
    }
  }

  /** Each new ticket takes over the funding of the ticket at the same position. A surplus comes from the latest payment. */
  exchange(when: Occasion, exchange: Exchange, to: readonly TicketLine[]): void {
    const { operationId, from, differenceMinor, lostIn } = exchange
    const gone = from.map(line => (lostIn ? this.withdraw(when, line, exchange) : this.giveUp(when, line)))
    const freed = gone.reduce<Funding>((all, { funding }) => addFunding(all, funding), {})
    for (const refund of this.order.refunds)
      if (refund.operationId === operationId)
        this.refund(when, refund, {}, { paidMinor: refund.amountMinor }, freed, this.paymentIds.toReversed())
    const goneMinor = sum(gone.map(({ amountMinor }) => amountMinor))
    const worths = worthOf(this.order, to, goneMinor + differenceMinor)
    const inherited = worths.map(({ paidMinor }, n) =>
      this.take(freed, paidMinor, this.paymentIds, within(gone[n]?.funding ?? {}, freed)),
    )
    const credit = inherited.reduce((left, taken) => addFunding(left, taken, -1), { ...this.balances.credit })
    for (const [n, line] of to.entries()) {
      const [worth = nothing, funding = {}] = [worths[n], inherited[n]]
      const restMinor = worth.paidMinor - sum(Object.values(funding))
      const rest = this.take(credit, restMinor, this.paymentIds, within(credit))
      this.addTicket(when, line, worth, addFunding(funding, rest))
    }
  }

  /**
   * Takes back these tickets and the goods that the step returned, and books the step's refunds. The refunds cover the
   * goods first, and the venue keeps whatever they leave of the tickets.
   */
  takeBack(when: Occasion, lines: readonly TicketLine[]): void {
    const { goods = [], refunds } = this.order
    const { held } = this.balances
    const tickets = lines.flatMap(line => {
      const sold = held.get(ticketIdOf(line))
      return sold ? { line, ticket: ticketIdOf(line), sold, leftMinor: sold.amountMinor } : []
    })
    const items = goods.flatMap((line, item) =>
      line.returnedIn && line.returnedIn === when.step && held.has(item)
        ? { item, tax: line.tax, leftMinor: goodsMinor([line]) }
        : [],
    )
    const freed = this.balances.fundingOf([
      ...tickets.map(({ ticket }) => ticket),
      ...items.map(({ item }) => item),
    ])
    for (const { ticket, sold } of tickets)
      this.move(when, { ticket }, 'ticket', 'credit', worthIn(sold), sold.funding)
    for (const { item, tax, leftMinor: paidMinor } of items) {
      const taxMinor = -this.taxOnTotal('item', tax?.basisPoints, -paidMinor)
      this.move(when, { item }, 'item', 'credit', { paidMinor, taxMinor }, this.balances.fundingOf([item]))
    }
    const partsOf = refundParts(tickets.map(({ line, sold }) => ({ line, worth: worthIn(sold) })))
    for (const refund of refunds.filter(({ operationId }) => operationId === when.step)) {
      let restMinor = refund.amountMinor
      for (const returned of items) {
        const paidMinor = Math.min(restMinor, returned.leftMinor)
        returned.leftMinor -= paidMinor
        restMinor -= paidMinor
        this.refund(when, refund, { item: returned.item }, { paidMinor }, freed)
      }
      if (tickets.length === 0) this.refund(when, refund, {}, { paidMinor: restMinor }, freed)
      const parts = partsOf(restMinor)
      for (const [n, returned] of tickets.entries()) {
        const part = parts[n] ?? nothing
        returned.leftMinor -= part.paidMinor
        const taxMinor = -(this.ticketTax(returned.line, -taxedPartOf(part)) ?? -part.taxMinor)
        this.refund(when, refund, { ticket: returned.ticket }, { ...part, taxMinor }, freed)
      }
    }
    const { credit } = this.balances
    for (const { ticket, leftMinor: paidMinor } of tickets) {
      if (paidMinor === 0) continue
      const funding = this.take(freed, paidMinor, this.paymentIds, within(freed, credit), within(credit))
      this.move(when, { ticket }, 'credit', 'kept', { paidMinor }, funding)
    }
  }

  /** Pays whatever is still due of this refund. */
  payOut(when: Occasion, refund: string): void {
    const funding: Funding = {}
    let paidMinor = 0
    for (const entry of this.entries) {
      const sign = entry.refund !== refund ? 0 : entry.to === 'due' ? 1 : entry.from === 'due' ? -1 : 0
      if (sign) addFunding(funding, entry.funding, sign)
      paidMinor += sign * entry.amountMinor
    }
    if (paidMinor > 0) this.move(when, { refund }, 'due', 'refunded', { paidMinor }, funding)
  }

  /** Frees the money that paid for a ticket in an exchange. */
  private giveUp(when: Occasion, line: TicketLine): Freed {
    const ticket = ticketIdOf(line)
    const sold = this.balances.held.get(ticket)
    const [worth, funding] = [worthIn(sold), sold?.funding ?? {}]
    const taxMinor = -(this.ticketTax(line, -taxedPartOf(worth)) ?? -worth.taxMinor)
    this.move(when, { ticket }, 'ticket', 'credit', { ...worth, taxMinor }, funding)
    return { amountMinor: worth.paidMinor, funding }
  }

  /** Frees the money that is due for a returned ticket. The amount also includes any part that was already refunded. */
  private withdraw(when: Occasion, line: TicketLine, { lostIn, withdrawn = [] }: Exchange): Freed {
    const ticket = ticketIdOf(line)
    const parts = this.entries.filter(
      entry => entry.step === lostIn && entry.ticket === ticket && entry.refund,
    )
    const freed: Funding = {}
    for (const { refund, amountMinor: paidMinor, funding } of parts) {
      if (!withdrawn.some(({ refundId }) => refundId === refund)) continue
      this.move(when, { ticket, refund }, 'due', 'credit', { paidMinor }, funding)
      addFunding(freed, funding)
    }
    return { amountMinor: sum(parts.map(({ amountMinor }) => amountMinor)), funding: freed }
  }

  private hasRefund(refund: string): boolean {
    return this.entries.some(entry => entry.refund === refund)
  }

  /**
   * A refund draws on the payments that were made by its own method, even if they funded other tickets. Otherwise that
   * method could be refunded twice.
   * @param freed the funding of what was returned, which is used first
   */
  private refund(
    when: Occasion,
    refund: Refund,
    subject: Subject,
    amounts: Amounts,
    freed: Funding,
    paymentIds = this.paymentIds,
  ): void {
    if (amounts.paidMinor === 0) return
    if (refund.reopens) {
      const funding = { [refund.reopens.paymentId]: amounts.paidMinor }
      this.move(when, { refund: refund.refundId }, 'refunded', 'due', amounts, funding)
      return
    }
    const { refundable, credit } = this.balances
    const ifSameMethod =
      (limit: Limit): Limit =>
      paymentId => {
        const paid = this.order.payments.find(payment => payment.paymentId === paymentId)
        const isSame =
          paid &&
          isRefundedBy(paid, owedBy(refund)) &&
          (refund.method !== 'card' || !refund.stripe || refund.stripe.intentId === paid.stripe?.intentId) &&
          (paid.method !== 'gift' || paid.reference === refund.reference)
        return isSame ? limit(paymentId) : 0
      }
    const funding = this.take(
      freed,
      amounts.paidMinor,
      paymentIds,
      ifSameMethod(within(freed, credit)),
      ifSameMethod(within(credit)),
      ifSameMethod(within(refundable)),
      within(freed, credit),
      within(credit),
      within(refundable),
    )
    const to = refund.status === 'due' || refund.dueSince ? 'due' : 'refunded'
    this.move(when, { ...subject, refund: refund.refundId }, 'credit', to, amounts, funding)
  }

  private addTicket(when: Occasion, line: TicketLine, worth: Worth, funding: Funding): void {
    const taxMinor = this.ticketTax(line, taxedPartOf(worth)) ?? worth.taxMinor
    this.move(when, { ticket: ticketIdOf(line) }, 'credit', 'ticket', { ...worth, taxMinor }, funding)
  }

  /** Allocates an amount, and deducts it from `pool`. */
  private take(pool: Funding, ...allocation: Parameters<typeof allocate>): Funding {
    const funding = allocate(...allocation)
    addFunding(pool, funding, -1)
    return funding
  }

  /** Undefined for orders from releases up to 0.4.0, which rounded the tax on each ticket. */
  private ticketTax(line: TicketLine, byMinor: number): number | undefined {
    const isOfTotal = line.charges || this.order.taxes[0]?.isOfTotal
    return isOfTotal ? this.taxOnTotal('ticket', rateOn(line, this.order), byMinor) : undefined
  }

  /** The effect on the total tax at this rate, so that the entries add up to the tax on the receipt. */
  private taxOnTotal(account: 'ticket' | 'item', rate: number | undefined, byMinor: number): number {
    const key = `${account} ${rate ?? 0}`
    const beforeMinor = this.gross.get(key) ?? 0
    this.gross.set(key, beforeMinor + byMinor)
    return taxIn(beforeMinor + byMinor, rate ?? 0) - taxIn(beforeMinor, rate ?? 0)
  }

  private move(
    { step, at }: Occasion,
    subject: Subject,
    from: Account,
    to: Account,
    { paidMinor, discountMinor, feeMinor, taxMinor, addedTaxMinor, extrasMinor }: Amounts,
    funding: Funding,
  ): void {
    const entry: OrderEntry = {
      ...(step && { step }),
      at,
      ...subject,
      from,
      to,
      amountMinor: paidMinor,
      funding,
    }
    if (discountMinor) entry.discountMinor = discountMinor
    if (feeMinor) entry.feeMinor = feeMinor
    if (taxMinor) entry.taxMinor = taxMinor
    if (addedTaxMinor) entry.addedTaxMinor = addedTaxMinor
    if (extrasMinor) entry.extrasMinor = extrasMinor
    this.entries.push(entry)
    this.balances.add(entry)
  }
}
