import { z } from 'zod'
import { keyNameOf } from '../api/api-keys'
import { windowSeller } from '../audience/seller'
import { amountMinor, currency } from '../base/money'
import type { Event, Price } from '../events/event'
import { productionOf } from '../events/production-of'
import {
  type AddedTax,
  addedTaxes,
  type Channel,
  channel,
  type Extra,
  type FeeExtra,
  feesIn,
  type Taxable,
  withTaxShares,
} from '../orders/extras'
import { feesOf } from '../orders/fees'
import type { GoodsLine, Order, TicketLine } from '../orders/order'
import { owedMinor, type PricedOrder, taxesOf, withPaidPrices } from '../orders/order-rules'

import { shopSeller } from '../shop/seller'

/** The tax included in every price: its printed name, and its rate in hundredths of a percent of the net price. */
export const tax = z.looseObject({
  name: z.string().min(1).max(80),
  basisPoints: z.number().int().min(0).max(10_000),
})

/** A fee charged on every paid ticket. It applies to orders in one currency. */
export const fee = z.looseObject({
  name: z.string().min(1).max(80),
  perTicketMinor: amountMinor,
  currency,
  /** The channels on which the fee is charged. Defaults to all. */
  channels: z.array(channel).min(1).optional(),
  isRefunded: z.boolean().optional(),
  /** The tax included in the fee. Defaults to that of the ticket. */
  tax: tax.optional(),
})
type Fee = z.infer<typeof fee>

/** A production's own taxes and first fee. If one is absent, the venue's setting applies. A fee of zero means no fee. */
const ownCharges = z.looseObject({
  tax: tax.optional(),
  fee: fee.optional(),
  addedTaxes: addedTaxes.optional(),
})
export const chargesByProduction = z.record(z.string(), ownCharges)

/** A venue's taxes, fees and cash rounding. */
export const charges = z.looseObject({
  tax: tax.optional(),
  /** Set, even if empty, once the venue has chosen to add tax to its prices. */
  addedTaxes: addedTaxes.optional(),
  fee: fee.optional(),
  secondFee: fee.optional(),
  roundsEuro: z.boolean().optional(),
  /** The cash rounding for the currency of the venue's country. It takes precedence over `roundsEuro`. */
  localCoin: z.looseObject({ currency, coinMinor: amountMinor }).optional(),
  productions: chargesByProduction.optional(),
})
export type Charges = z.infer<typeof charges>

type ChargeableEvent = Pick<Event, 'eventId' | 'productionId' | 'currency'>

type ChargeableLine = PricedOrder['lines'][number]

/** What decides a sale's extras, besides the venue's settings. A sale without a channel is made at the counter. */
export type SaleTerms = Pick<Order, 'channel' | 'taxExemption'>

/** The channel of the sales that this user, the kiosk or an API key makes. */
export const channelOf = (seller: string, isByPhone = false): Channel =>
  seller === windowSeller
    ? 'kiosk'
    : seller === shopSeller || keyNameOf(seller)
      ? 'online'
      : isByPhone
        ? 'phone'
        : 'counter'

const inCurrency = (code: string, one: Fee | undefined) => (one?.currency === code ? one : undefined)

/** Whether tickets store their fees and taxes as extras, which needs format version 6. */
export const isItemised = ({
  addedTaxes,
  fee,
  secondFee,
}: Pick<Charges, 'addedTaxes' | 'fee' | 'secondFee'>): boolean =>
  Boolean(addedTaxes || secondFee || fee?.channels || fee?.isRefunded || fee?.tax)

/** Undefined for a production that uses the venue's settings. */
export const chargesOfProduction = (
  productionId: string,
  { productions = {} }: Pick<Charges, 'productions'>,
) => (Object.hasOwn(productions, productionId) ? productions[productionId] : undefined)

/** The charges stored on a ticket for this performance. Empty if its production uses the venue's settings. */
export function ticketCharges(event: ChargeableEvent, venue: Charges): Pick<TicketLine, 'charges'> {
  const own = chargesOfProduction(productionOf(event), venue)
  if (!own) return {}
  const included = own.tax ?? venue.tax
  const { name = '', perTicketMinor = 0 } =
    inCurrency(event.currency, own.fee) ?? inCurrency(event.currency, venue.fee) ?? {}
  return {
    charges: {
      ...(included && { tax: included }),
      ...(perTicketMinor > 0 && { fee: { name, perTicketMinor } }),
      ...(own.addedTaxes && { addedTaxes: own.addedTaxes }),
    },
  }
}

/** The fees on a paid ticket. A production's own fee follows the rules of the venue's first fee. */
function feesOn(
  { charges: own }: Pick<TicketLine, 'charges'>,
  venue: Charges,
  { currency, channel = 'counter' }: SaleTerms & Pick<Order, 'currency'>,
): FeeExtra[] {
  const first = inCurrency(currency, venue.fee)
  const fees = [
    ['fees', own ? own.fee && { ...first, ...own.fee } : first],
    ['fees2', inCurrency(currency, venue.secondFee)],
  ] as const
  return fees.flatMap(([account, one]) => {
    if (!one?.perTicketMinor || one.channels?.includes(channel) === false) return []
    const { name, perTicketMinor: amountMinor, isRefunded, tax = (own ?? venue).tax } = one
    return { kind: 'fee', account, name, amountMinor, ...(isRefunded && { isRefunded }), ...(tax && { tax }) }
  })
}

/** The compulsory fees on each paid ticket for this performance. */
export function feeIn(event: ChargeableEvent, venue: Charges, channel: Channel): number {
  const fees = feesOn(ticketCharges(event, venue), venue, { currency: event.currency, channel })
  return fees.reduce((sum, { amountMinor }) => sum + amountMinor, 0)
}

/** The taxes on this performance's tickets. */
export function taxesAt(event: ChargeableEvent, venue: Charges): Pick<Charges, 'tax' | 'addedTaxes'> {
  const own = chargesOfProduction(productionOf(event), venue)
  return { tax: own?.tax ?? venue.tax, addedTaxes: own?.addedTaxes ?? venue.addedTaxes }
}

/** What a customer pays at this price before any added tax, including the fee for each member of a party. */
export const withFeeMinor = (
  { priceMinor, party = 1 }: Pick<Price, 'priceMinor' | 'party'>,
  feeMinor: number,
): number => (priceMinor > 0 ? priceMinor + feeMinor * party : 0)

/** The shares that these taxes have in these parts of a ticket or item. `withTaxShares` calculates their amounts. */
const sharesIn = (
  parts: readonly Taxable[],
  taxes: readonly AddedTax[] = [],
  { taxExemption }: SaleTerms,
): Extra[] =>
  taxes.flatMap(({ account, name, rate, on: covered }) =>
    parts
      .filter(on => rate > 0 && covered.includes(on))
      .map(on => ({
        kind: 'tax' as const,
        account,
        name,
        rate,
        on,
        amountMinor: 0,
        ...(taxExemption && { isWaived: true }),
      })),
  )

/** @param soldFees replaces the fees that the venue charges today */
function extrasOf(
  line: ChargeableLine,
  venue: Charges,
  sale: SaleTerms & Pick<Order, 'currency'>,
  soldFees?: FeeExtra[],
) {
  if (!isItemised(venue) && !line.charges?.addedTaxes && !soldFees) return undefined
  if (line.priceMinor === 0) return []
  const fees = soldFees ?? feesOn(line, venue, sale)
  const parts = ['tickets' as const, ...fees.map(({ account }) => account)]
  return [...fees, ...sharesIn(parts, line.charges?.addedTaxes ?? venue.addedTaxes, sale)]
}

const hasSameCharges = ({ charges: a }: ChargeableLine, { charges: b }: ChargeableLine) =>
  a && b
    ? a.tax?.basisPoints === b.tax?.basisPoints && a.fee?.perTicketMinor === b.fee?.perTicketMinor
    : a === b

/**
 * The extras of tickets that join an order, for `withLinesInstead`: today's taxes, and the fees that the order was sold
 * with. A ticket bears today's fees only if the order has none for the same performance or with the same charges.
 */
export function extrasToday(order: Order, venue: Charges) {
  const paid = order.lines.filter(({ extras, priceMinor }) => extras && priceMinor > 0)
  return (line: ChargeableLine & Pick<TicketLine, 'eventId'>) => {
    const alike =
      paid.find(one => one.eventId === line.eventId) ?? paid.find(one => hasSameCharges(one, line))
    return extrasOf(line, venue, order, alike && feesIn(alike))
  }
}

/** Tickets and goods that are sold together. */
export interface Purchase<Line, Item> extends SaleTerms, Pick<Order, 'currency' | 'discounts'> {
  lines: readonly Line[]
  goods?: readonly Item[] | undefined
}

/** Adds the venue's current fees and taxes to a purchase. A purchase that already has extras keeps them. */
export function charged<Line extends ChargeableLine, Item extends GoodsLine = GoodsLine>(
  purchase: Purchase<Line, Item>,
  venue: Charges,
) {
  const { currency, discounts } = purchase
  const { lines, goods } = withExtras(purchase, venue)
  const { tax: included, fee: { name = '' } = {} } = venue
  const perTicketMinor = isItemised(venue) ? 0 : (inCurrency(currency, venue.fee)?.perTicketMinor ?? 0)
  const all = feesOf({ lines, fees: [{ name, perTicketMinor, amountMinor: 0 }] })
  const fees = lines.some(line => line.priceMinor > 0) ? all.filter(one => one.perTicketMinor !== 0) : []
  const rates =
    included && lines.length > 0
      ? [{ name: included.name, basisPoints: included.basisPoints, isOfTotal: true, amountMinor: 0 }]
      : []
  const taxes = taxesOf({ lines, discounts, fees, taxes: rates })
  return { lines, goods, discounts, fees, taxes, totalMinor: owedMinor({ lines, discounts, fees, goods }) }
}

function withExtras<Line extends ChargeableLine, Item extends GoodsLine>(
  purchase: Purchase<Line, Item>,
  venue: Charges,
) {
  const [lines, goods] = [[...purchase.lines], purchase.goods && [...purchase.goods]]
  const all = [...lines, ...(goods ?? [])]
  const isCharged = all.some(({ extras }) => extras)
  if (isCharged || !(isItemised(venue) || lines.some(line => line.charges?.addedTaxes)))
    return { lines, goods }
  const onMerchandise = sharesIn(['merchandise'], venue.addedTaxes, purchase)
  const bearing = <One>(item: One, extras: Extra[] | undefined) => (extras ? { ...item, extras } : item)
  const taxed = withTaxShares<Line | Item>([
    ...withPaidPrices(purchase).map(({ item, priceMinor }) => ({
      priceMinor,
      item: bearing(item, extrasOf(item, venue, purchase)),
    })),
    ...(goods ?? []).map(item => ({
      priceMinor: item.priceMinor,
      item: bearing(item, item.kind === 'article' && onMerchandise.length > 0 ? onMerchandise : undefined),
    })),
  ])
  return {
    lines: taxed.slice(0, lines.length) as Line[],
    goods: goods && (taxed.slice(lines.length) as Item[]),
  }
}

/** These goods with their added tax, as they would be added to a reservation. */
export const chargedGoods = <Item extends GoodsLine>(
  order: Order,
  goods: readonly Item[],
  venue: Charges,
): Item[] => charged({ ...order, lines: [], discounts: [], goods }, venue).goods ?? []

/** What a basket costs now on its seller's channel, before vouchers. */
export const chargedBasket = <Line extends ChargeableLine>(
  { currency, lines, seller }: Pick<Order, 'currency' | 'seller'> & { lines: readonly Line[] },
  venue: Charges,
) => charged({ currency, lines, discounts: [], channel: channelOf(seller) }, venue)
