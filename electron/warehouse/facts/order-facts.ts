import type { HouseMoment } from '#shared/domain/business-day'
import type { Order, OrderStep } from '#shared/domain/order'
import { paymentMethod } from '#shared/domain/order'
import { dueBackMinor, keptLines, nameOn } from '#shared/domain/order-rules'
import { countsAsRevenue, stateOf } from '#shared/domain/order-states'
import { flowsOf, payingStep, type TicketFlow } from '#shared/domain/ticket-flows'
import type { OrderRow, PaymentRow, ReservationRow, TicketRow } from '../schema/tables'

/** An order's rows in the warehouse. */
export interface OrderFacts {
  order: OrderRow
  tickets: TicketRow[]
  payments: PaymentRow[]
  reservations: ReservationRow[]
}

type MomentOf = (at: number) => HouseMoment

/**
 * Everything the warehouse keeps of an order as it stands. Made anew whenever the order changes. A rebuild makes
 * millions of these rows: they are written out field by field, since putting them together from parts takes ten times
 * as long.
 */
export function factsOf(order: Order, momentOf: MomentOf): OrderFacts {
  const isRevenue = countsAsRevenue(order)
  const kept = keptLines(order)
  return {
    order: orderRow(order, kept.length, momentOf),
    tickets: isRevenue ? flowsOf(order).map(movement => ticketRow(order, movement, momentOf)) : [],
    payments: isRevenue ? paymentRows(order, momentOf) : [],
    reservations: (!isRevenue && stateOf(order).keepsPlacesAs === 'reservation' ? kept : []).map(line => ({
      order_id: order.orderId,
      currency: order.currency,
      event_id: line.eventId,
      area_id: line.areaId,
      slot: line.slot,
      price_minor: line.priceMinor,
    })),
  }
}

function orderRow(order: Order, ticketCount: number, momentOf: MomentOf): OrderRow {
  const startedAt = Date.parse(order.startedAt)
  const made = momentOf(order.settledAt === undefined ? startedAt : Date.parse(order.settledAt))
  return {
    order_id: order.orderId,
    number: order.number,
    status: order.status,
    happened_at: made.at,
    day: made.day,
    weekday: made.weekday,
    hour: made.hour,
    terminal_id: order.settledBy ?? order.terminalId,
    seller: order.seller,
    customer: order.buyer,
    currency: order.currency,
    started_at: startedAt,
    seconds: Math.max(0, Math.round((made.at - startedAt) / 1_000)),
    ticket_count: ticketCount,
    total_minor: order.totalMinor,
    reserved_until: order.reservedUntil === undefined ? undefined : Date.parse(order.reservedUntil),
    name: nameOn(order),
    phone: order.customerPhone,
    mischarged_minor: dueBackMinor({ payments: order.payments, refunds: [] }),
    invoice: order.invoice?.number,
  }
}

function ticketRow(order: Order, movement: TicketFlow, momentOf: MomentOf): TicketRow {
  const { kind, line, quantity, worth, dueMinor = 0, at, operationId } = movement
  const when = momentOf(Date.parse(at))
  const step = stepOf(order, operationId)
  const listedMinor = line.repriced?.listedMinor ?? line.priceMinor
  return {
    order_id: order.orderId,
    currency: order.currency,
    movement: kind,
    quantity,
    happened_at: when.at,
    day: when.day,
    weekday: when.weekday,
    hour: when.hour,
    terminal_id: step?.terminalId ?? order.settledBy ?? order.terminalId,
    seller: sellerOf(order, step),
    customer: order.buyer,
    event_id: line.eventId,
    area_id: line.areaId,
    slot: line.slot,
    place: line.placeLabel,
    ticket_type: line.ticketType,
    price_type: line.priceType,
    price_name: line.priceName,
    price_key: `${line.eventId}:${line.ticketType}:${line.priceType}`,
    is_comp:
      line.priceMinor === 0 &&
      (line.repriced !== undefined || line.isComp === true || line.priceType === 'comp'),
    listed_minor: quantity === 0 ? 0 : quantity * listedMinor,
    price_minor: worth.priceMinor,
    discount_minor: worth.discountMinor,
    fee_minor: worth.feeMinor,
    tax_minor: worth.taxMinor,
    tax_rate: order.taxes[0]?.basisPoints ?? 0,
    paid_minor: worth.paidMinor - dueMinor,
    due_minor: dueMinor,
    refunded_minor: kind === 'refund' ? worth.paidMinor - dueMinor : 0,
  }
}

function paymentRows(order: Order, momentOf: MomentOf): PaymentRow[] {
  const row = (paid: PaidOrReturned, id: string, operationId: string, amountMinor: number): PaymentRow => {
    const when = momentOf(Date.parse(paid.at))
    const step = stepOf(order, operationId)
    return {
      order_id: order.orderId,
      currency: order.currency,
      payment_id: id,
      direction: amountMinor < 0 ? 'out' : 'in',
      method: paymentMethod.options.includes(paid.method) ? paid.method : 'other',
      happened_at: when.at,
      day: when.day,
      weekday: when.weekday,
      hour: when.hour,
      terminal_id: step?.terminalId ?? order.settledBy ?? order.terminalId,
      seller: sellerOf(order, step),
      receipt: paid.receipt,
      rounding_minor: Math.sign(amountMinor) * (paid.roundingMinor ?? 0) || 0,
      amount_minor: amountMinor,
    }
  }
  const taken = order.payments.filter(({ status, amountMinor }) => status === 'captured' && amountMinor > 0)
  const returned = order.refunds.filter(({ status, amountMinor }) => status !== 'due' && amountMinor > 0)
  return [
    // A step's payments are numbered under its id.
    ...taken.map(own => row(own, own.paymentId, own.paymentId.replace(/\.\d+$/, ''), own.amountMinor)),
    ...returned.map(own =>
      row(
        own,
        own.refundId,
        (own.dueSince && payingStep(order.steps, own.at)) || own.operationId,
        -own.amountMinor,
      ),
    ),
  ]
}

type PaidOrReturned = Pick<Order['payments'][number], 'at' | 'method' | 'receipt' | 'roundingMinor'>

/** The step that did something to the order; undefined for the sale itself, which its seller made. */
function stepOf({ steps }: Order, operationId: string | undefined): OrderStep | undefined {
  return operationId === undefined ? undefined : steps?.find(own => own.operationId === operationId)
}

/** A void undoes its seller's sale, whoever pressed the key. */
const sellerOf = (order: Order, step: OrderStep | undefined) =>
  step && order.status !== 'void' ? step.by : order.seller
