import type { Order, Payment, PaymentMethod, Place, TicketLine } from './order'
import { stateOf } from './order-states'

type PlaceId = Pick<Place, 'eventId' | 'areaId' | 'slot'>

/** Whether both are the same place of the same event. */
export function isSamePlace(a: PlaceId, b: PlaceId): boolean {
  return a.slot === b.slot && a.areaId === b.areaId && a.eventId === b.eventId
}

/**
 * The tickets that no refund has given back. Those of an order that was let go or voided are nobody's any more. A place
 * that was given back and bought again by an exchange is there twice and was returned once: the later one is kept.
 */
export function keptLines(order: Pick<Order, 'status' | 'lines' | 'refunds'>): TicketLine[] {
  if (stateOf(order).keepsPlacesAs === 'none') return []
  const kept = [...order.lines]
  for (const place of order.refunds.flatMap(refund => refund.lines)) {
    const at = kept.findIndex(line => isSamePlace(line, place))
    if (at >= 0) kept.splice(at, 1)
  }
  return kept
}

/**
 * The card whose last word an order waits for, whether that is sold with it, collected, or exchanged for more. Devices are
 * asked one after another, in the order of the payments: no card after this one has been asked yet.
 */
export function openCard({ payments }: { payments: readonly Payment[] }): Payment | undefined {
  return payments.find(({ method, status }) => method === 'card' && status === 'pending')
}

/** Whether an order that is being paid was reserved, or on an invoice, before: without the money it is so again. */
export function isCollected({ reservedUntil, invoice }: Pick<Order, 'reservedUntil' | 'invoice'>): boolean {
  return reservedUntil !== undefined || invoice !== undefined
}

/** What was taken, in minor units. */
export function capturedMinor({ payments }: Pick<Order, 'payments'>): number {
  return payments.reduce((sum, { status, amountMinor }) => sum + (status === 'captured' ? amountMinor : 0), 0)
}

/** What was given back, in minor units. */
export function returnedMinor({ refunds }: Pick<Order, 'refunds'>): number {
  return refunds.reduce((sum, { amountMinor }) => sum + amountMinor, 0)
}

/** What has to go back to somebody and has not, in minor units. */
export function dueBackMinor({ payments, refunds }: Pick<Order, 'payments' | 'refunds'>): number {
  return sumMinor(
    [...payments, ...refunds].filter(({ status }) => status === 'refund-due' || status === 'due'),
  )
}

/** Tickets at their prices, and what is taken off them together. */
export interface Priced {
  lines: readonly Pick<TicketLine, 'eventId' | 'priceMinor' | 'offMinor'>[]
  discounts: Order['discounts']
}

/** What the lines cost, less discounts, with fees: what an order owes before anything is paid. */
export function owedMinor({ lines, discounts, fees }: Priced & Pick<Order, 'fees'>): number {
  const ticketsMinor = lines.reduce((total, { priceMinor }) => total + priceMinor, 0)
  return ticketsMinor - sumMinor(discounts) + sumMinor(fees)
}

const sumMinor = (amounts: readonly { amountMinor: number }[]) =>
  amounts.reduce((total, { amountMinor }) => total + amountMinor, 0)

/**
 * `sumMinor` in parts in proportion to `weights`; what rounding leaves goes to the largest remainders, so that the parts
 * add up exactly. All of it to nobody where no weight is above zero.
 */
export function spreadMinor(sumMinor: number, weights: readonly number[]): number[] {
  const whole = weights.reduce((total, weight) => total + weight, 0)
  if (sumMinor === 0 || whole === 0) return weights.map(() => 0)
  const byRemainder = weights.map((weight, n) => ({ n, remainder: (weight * sumMinor) % whole }))
  const parts = weights.map((weight, n) => (weight * sumMinor - (byRemainder[n]?.remainder ?? 0)) / whole)
  let left = sumMinor - parts.reduce((total, part) => total + part, 0)
  byRemainder.sort((one, other) => other.remainder - one.remainder || one.n - other.n)
  for (const { n } of byRemainder) {
    if (left-- <= 0) break
    parts[n] = (parts[n] ?? 0) + 1
  }
  return parts
}

/**
 * What each discount takes off each line, in the order of both: as the lines say it. Where they do not, because they are still
 * in a basket or an earlier release sold or exchanged them, it is shared out in proportion to what it can take off each.
 */
function sharesMinor({ lines, discounts }: Priced): number[][] {
  const said = discounts.map((_, n) => lines.map(({ offMinor }) => offMinor?.[n] ?? 0))
  if (said.every((shares, n) => shares.reduce((sum, share) => sum + share, 0) === discounts[n]?.amountMinor))
    return said
  const left = lines.map(({ priceMinor }) => priceMinor)
  return discounts.map(({ amountMinor, eventIds, setPriceMinor = 0 }) => {
    const above = (leastMinor: number) =>
      lines.map(({ eventId }, n) =>
        eventIds?.includes(eventId) === false ? 0 : Math.max(0, (left[n] ?? 0) - leastMinor),
      )
    // After an exchange there may be more to share out than stands above the set price.
    const meant = above(
      above(setPriceMinor).reduce((sum, minor) => sum + minor, 0) >= amountMinor ? setPriceMinor : 0,
    )
    const costMinor = meant.reduce((sum, minor) => sum + minor, 0)
    const shares = spreadMinor(Math.min(amountMinor, costMinor), meant)
    for (const [n, share] of shares.entries()) left[n] = (left[n] ?? 0) - share
    return shares
  })
}

/** The lines, each saying what the discounts take off it: so a discount stays with its ticket, whatever becomes of the others. */
export function withShares<Line extends Priced['lines'][number]>(
  lines: readonly Line[],
  discounts: Order['discounts'],
): Line[] {
  const shares = sharesMinor({ lines, discounts })
  return lines.map((line, n) =>
    shares.length === 0 ? line : { ...line, offMinor: shares.map(own => own[n] ?? 0) },
  )
}

/** What each line cost after its share of the order's discounts, in the order of the lines; the sum is exact. */
export function paidPricesMinor(priced: Priced): number[] {
  const shares = sharesMinor(priced)
  return priced.lines.map(({ priceMinor }, n) =>
    shares.reduce((paid, ofDiscount) => paid - (ofDiscount[n] ?? 0), priceMinor),
  )
}

/** What one ticket bears of the fees, in minor units: nothing where it is free. */
function feeMinor({ priceMinor }: Pick<TicketLine, 'priceMinor'>, fees: Order['fees']): number {
  return priceMinor === 0 ? 0 : fees.reduce((sum, { perTicketMinor = 0 }) => sum + perTicketMinor, 0)
}

/** The fees of an order as its lines stand, for every fee that is a ticket's. */
export function feesOf({
  lines,
  fees,
}: { lines: readonly Pick<TicketLine, 'priceMinor'>[] } & Pick<Order, 'fees'>): Order['fees'] {
  const paying = lines.filter(({ priceMinor }) => priceMinor > 0).length
  return fees.map(fee =>
    fee.perTicketMinor === undefined ? fee : { ...fee, amountMinor: paying * fee.perTicketMinor },
  )
}

/** The tax in a sum that includes it, rounded half up. */
export const taxIn = (grossMinor: number, basisPoints: number): number =>
  Math.round((grossMinor * basisPoints) / (10_000 + basisPoints))

/**
 * The taxes of an order as screens, papers and reports tell them: once for its total, as EN 16931 asks. An order of a release
 * up to 0.4.0 keeps the amount that was printed.
 */
export const taxesIn = ({ taxes, totalMinor }: Pick<Order, 'taxes' | 'totalMinor'>): Order['taxes'] =>
  taxes.map(tax => (tax.isOfTotal ? { ...tax, amountMinor: taxIn(totalMinor, tax.basisPoints ?? 0) } : tax))

/**
 * The taxes as an order stores them: rounded for each ticket and each fee, with discounts shared out by price. Tills of
 * release 0.4.0 work them out so at an exchange, and their audit accepts no other amount.
 */
export function taxesOf({
  lines,
  discounts,
  fees,
  taxes,
}: Priced & Pick<Order, 'fees' | 'taxes'>): Order['taxes'] {
  const byPrice = {
    lines: lines.map(({ eventId, priceMinor }) => ({ eventId, priceMinor })),
    discounts: discounts.map(discount => ({ ...discount, setPriceMinor: 0 })),
  }
  const paid = [...paidPricesMinor(byPrice), ...fees.map(({ amountMinor }) => amountMinor)]
  return taxes.map(tax => {
    const { basisPoints } = tax
    if (basisPoints === undefined) return tax
    return { ...tax, amountMinor: paid.reduce((sum, priceMinor) => sum + taxIn(priceMinor, basisPoints), 0) }
  })
}

/** What an order costs, and of what. */
type Account<Line = TicketLine> = Pick<Order, 'discounts' | 'fees' | 'taxes' | 'totalMinor'> & {
  lines: Line[]
}

/** An order that is not paid yet without some of its lines: what was off their prices is not off the others'. */
export function withoutLines(order: Order, gone: readonly TicketLine[]): Account & { discountMinor: number } {
  const lines = linesBut(order, gone)
  const discounts = discountsLessened(order, gone)
  const discountMinor = sumMinor(order.discounts) - sumMinor(discounts)
  return { ...accountOf(order, lines, discounts), discountMinor }
}

/**
 * An order with other tickets instead of some: what was off those is off the new ones, but no more than these cost, so
 * that nobody is owed more for what is left than was paid for it.
 */
export function withLinesInstead<Line extends Priced['lines'][number]>(
  order: Order,
  gone: readonly TicketLine[],
  instead: readonly Line[],
): Account<TicketLine | Line> {
  const kept = linesBut(order, gone)
  const lessened = discountsLessened(order, gone)
  const moved = order.discounts.map((discount, n) => ({
    ...discount,
    amountMinor: discount.amountMinor - (lessened[n]?.amountMinor ?? 0),
  }))
  const taken = sharesMinor({ lines: instead, discounts: moved })
  const discounts = lessened.map((discount, n) => ({
    ...discount,
    amountMinor: (taken[n] ?? []).reduce((sum, share) => sum + share, discount.amountMinor),
  }))
  return accountOf(order, [...kept, ...withShares(instead, moved)], discounts)
}

const linesBut = ({ lines, discounts }: Order, gone: readonly TicketLine[]) =>
  withShares(lines, discounts).filter((_, n) => !gone.some(line => line === lines[n]))

/** The discounts of an order without what they took off some of its lines. */
function discountsLessened(order: Order, gone: readonly TicketLine[]): Order['discounts'] {
  const shares = sharesMinor(order)
  return order.discounts.map((discount, n) => {
    const ofGoneMinor = order.lines.reduce(
      (sum, line, at) => (gone.includes(line) ? sum + (shares[n]?.[at] ?? 0) : sum),
      0,
    )
    return { ...discount, amountMinor: discount.amountMinor - ofGoneMinor }
  })
}

function accountOf<Line extends Priced['lines'][number]>(
  order: Order,
  lines: Line[],
  discounts: Order['discounts'],
): Account<Line> {
  const fees = feesOf({ lines, fees: order.fees })
  const taxes = taxesOf({ lines, discounts, fees, taxes: order.taxes })
  return { lines, discounts, fees, taxes, totalMinor: owedMinor({ lines, discounts, fees }) }
}

/** What of the money that was taken has not gone back, in minor units: no more than this ever does. */
export function leftMinor(order: Pick<Order, 'payments' | 'refunds'>): number {
  return capturedMinor(order) - returnedMinor(order)
}

/** How money goes back unless somebody says otherwise: the way most of it came, to the same gift card. */
export function usualWayBack({ payments }: Pick<Order, 'payments'>): {
  method: Extract<PaymentMethod, 'cash' | 'card' | 'gift' | 'transfer'>
  reference?: string | undefined
} {
  const [most] = payments
    .filter(({ status }) => status === 'captured')
    .sort((one, other) => other.amountMinor - one.amountMinor)
  switch (most?.method) {
    case 'gift':
      return { method: 'gift', reference: most.reference }
    case 'card':
    case 'transfer':
      return { method: most.method }
    default:
      return { method: 'cash' }
  }
}

/** What these lines of an order bear of its fees, in minor units. A refund keeps them; a house that cancels does not. */
export function feesBorneMinor({ fees }: Pick<Order, 'fees'>, lines: readonly TicketLine[]): number {
  return lines.reduce((sum, line) => sum + feeMinor(line, fees), 0)
}

/**
 * What was paid for these lines of an order, in minor units. The lines themselves, not their places: a place that was
 * given back and bought again is there twice.
 */
export function refundableMinor(order: Order, lines: readonly TicketLine[]): number {
  const prices = paidPricesMinor(order)
  return order.lines.reduce((sum, line, n) => (lines.includes(line) ? sum + (prices[n] ?? 0) : sum), 0)
}

/** The name that an order itself has: of who collects it, or of whom its invoice is made out to. */
export const nameOn = ({
  customerName,
  invoice,
}: Pick<Order, 'customerName' | 'invoice'>): string | undefined => customerName ?? invoice?.buyer.name
