import type { Order } from '#shared/orders/order'
import { owedMinor, type PricedOrder } from '#shared/orders/order-rules'
import { charged } from '#shared/selling/charges'
import { compsIn } from '#shared/users/approvals'
import { formatVersions } from '../../../data/keyspace'
import { venueCharges } from '../../../data/replica'
import { instantOf } from '../../../platform/clock'
import { reaches } from '../../../terminal/format-version'
import type { TerminalParts } from '../../../terminal/uses'
import type { OpenBaskets } from '../baskets/open-basket'
import { giftsSpent } from '../changes/gifts'
import type { Journal } from '../journal'
import { type Approved, approvalOf } from '../seller'
import { actionOf, type Making, type SaleDetails } from './order-transactions'

export interface SalesOptions extends TerminalParts {
  journal: Journal
  baskets: OpenBaskets
  random: () => number
  /** Called before an order is made. @throws ClusterFailure while recovery is unfinished */
  requireSettled(): void
  onMade(order: Order): void
}

export function saleOf(
  { terminalId, clock, replica }: SalesOptions,
  seller: Approved,
  orderId: string,
  what: Pick<
    SaleDetails,
    | 'lines'
    | 'goods'
    | 'currency'
    | 'startedAt'
    | 'buyer'
    | 'collector'
    | 'blank'
    | 'language'
    | 'making'
    | 'discounts'
    | 'charges'
    | 'others'
  >,
): SaleDetails {
  return {
    orderId,
    terminalId,
    seller: seller.username,
    sellerName: seller.name,
    callId: seller.callId,
    isForGuest: seller.recordGuest !== undefined,
    at: instantOf(clock),
    ...approvalOf(seller, actionOf(what.making), { comps: compsIn(what.lines) }),
    ...what,
    // A till on 0.10.0 would not keep the order's entry in the buyer's index up to date, and its audit would report an
    // error.
    isListedWithoutEvent:
      what.lines.length === 0 && what.buyer !== undefined && reaches(replica.state, formatVersions.changes),
  }
}

/** What these tickets and goods cost with the venue's current fee and tax. */
export const priced = (
  { replica }: SalesOptions,
  tickets: PricedOrder & Pick<Order, 'currency' | 'goods'>,
) => {
  const charges = venueCharges(replica.state)
  const { fees, taxes } = charged(tickets, charges)
  return { charges, fees, taxes, totalMinor: owedMinor({ ...tickets, fees }) }
}

/** A gift card is debited immediately, so that it cannot be spent elsewhere while a card payment is pending. */
export const spend = ({ connection }: SalesOptions, making: Making, currency: string) =>
  making.status === 'reserved' ? Promise.resolve([]) : giftsSpent(connection, making.payments, currency)
