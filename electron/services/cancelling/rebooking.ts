import { newId } from '#shared/base/ids'
import { language } from '#shared/base/language'
import { type CancellationLoss, lossesAt, unplaced } from '#shared/cancelling/called-off'
import { Refusal } from '#shared/contract/refusals'
import type { Input } from '#shared/contract/service'
import { amountOf } from '#shared/drawers/figures'
import { salesEndMs } from '#shared/events/event'
import type { Order, TicketLine } from '#shared/orders/order'
import { nameOn, refundableMinor } from '#shared/orders/order-rules'
import type { EventInventory } from '../../data/replica'
import { found } from '../../terminal/edit-record'
import { otherDatesOf, readOrder, readOrders } from '../orders'
import { type Approved, giftsSpent, placeOf } from '../selling'
import { likePlaces, likePriceType, likeType } from './like-places'
import { type CancellationDependencies, readEvent } from './parts'

type OtherDatesInput = Input<'cancelling', 'otherDates'>

const reason = 'Instead of a performance that was called off'

async function readLoss(parts: CancellationDependencies, { eventId, orderId, lostIn }: OtherDatesInput) {
  const [event, order] = await Promise.all([readEvent(parts, eventId), readOrder(parts.connection, orderId)])
  const loss = found(
    lossesAt(order, event).find(loss => loss.operationId === lostIn),
    'order',
    order.number,
  )
  return { event, order, loss }
}

export async function otherDates(parts: CancellationDependencies, asked: OtherDatesInput) {
  const { event, order, loss } = await readLoss(parts, asked)
  const dates = otherDatesOf(parts, event, order).map(({ inventory, event: { eventId, start } }) => {
    const like = likePlaces(parts.replica.state, inventory, loss.lines, parts.clock.now())
    const seats = (like?.lines ?? []).map(({ areaName, placeLabel, seatKind }) => ({
      areaName,
      placeLabel,
      isWheelchair: seatKind === 'wheelchair',
    }))
    return { eventId, start, places: like?.places ?? ('none' as const), seats }
  })
  return { dates }
}

/**
 * Holds the new places, moves the money to a gift card, and pays for the places with that card. If this is interrupted at
 * any point, the customer has either the money or the tickets, and the next call resumes.
 * @returns the new order
 */
export async function rebook(
  parts: CancellationDependencies,
  cashier: Approved,
  step: Input<'cancelling', 'rebook'>,
): Promise<Order> {
  const { selling, connection, replica, clock } = parts
  const { orderId, lostIn, toEventId, code } = step
  const { event, order, loss } = await readLoss(parts, step)
  // The user who cancelled or postponed the performance implicitly approved keeping the original prices.
  const by = { ...cashier, approvedBy: (event.cancellation ?? event.postponement)?.by }
  const collected = (made: Order, paidFrom: Order) =>
    made.status === 'reserved'
      ? selling.collect(by, {
          orderId: made.orderId,
          operationId: newId(),
          payments: creditIn(paidFrom, lostIn, made.totalMinor),
        })
      : made
  const begun = loss.rebookedIn && (await madeOrGivenUp(parts, loss.rebookedIn))
  if (begun) return collected(begun, order)

  const to = found(
    otherDatesOf(parts, event, order).find(date => date.event.eventId === toEventId),
    'event',
    toEventId,
  )
  const { wanted } = likePlaces(replica.state, to.inventory, loss.lines, clock.now()) ?? {}
  if (!wanted) throw new Refusal('NO_LIKE_PLACES', {})
  const sale = { basketId: newId(), orderId: newId() }
  try {
    let basket = await selling.hold(by, { ...sale, wanted })
    for (const [priceMinor, lines] of dearerThanPaid(to.inventory, basket.stored.lines, order, loss))
      basket = await selling.reprice(by, {
        basketId: sale.basketId,
        operationId: newId(),
        places: lines.map(placeOf),
        priceMinor,
        reason,
      })
    const costsMinor = selling.view(basket).totalMinor
    if (costsMinor > amountOf(loss.refunds)) throw new Refusal('NO_LIKE_PLACES', {})
    // An earlier refund to a gift card may since have been spent.
    const dueMinor = amountOf(loss.refunds.filter(refund => refund.status === 'due'))
    await giftsSpent(connection, creditIn(order, lostIn, costsMinor - dueMinor), order.currency)
    const credited = await selling.beginRebooking(by, {
      orderId,
      operationId: newId(),
      lostIn,
      newOrderId: sale.orderId,
      insteadOf: loss.rebookedIn,
      code,
      costsMinor,
    })
    const guest = {
      ...sale,
      buyer: order.erasedAt ? undefined : order.buyer,
      language: language.safeParse(order.language).data,
    }
    const named = { customerName: nameOn(order)?.slice(0, 80), customerPhone: order.customerPhone }
    if (!named.customerName && !named.customerPhone)
      return (await selling.commit(by, { ...guest, payments: creditIn(credited, lostIn, costsMinor) })).order
    // An order stores a name, and can be found by that name, only if it starts as a reservation.
    const until = new Date(salesEndMs(to.event)).toISOString()
    return await collected((await selling.reserve(by, { ...guest, ...named, until })).order, credited)
  } catch (error) {
    // If this fails too, the basket expires with its lease.
    await selling.release(sale.basketId).catch(() => {})
    throw error
  }
}

/** The order from an earlier attempt. If there is no such order, a tombstone ensures that the attempt can never commit. */
async function madeOrGivenUp(
  { connection, selling }: CancellationDependencies,
  orderId: string,
): Promise<Order | undefined> {
  const [made] = await readOrders(connection, [orderId])
  return (made ?? (await selling.settle(orderId)))?.order
}

/** The new tickets that cost more than the old ones, grouped by the price originally paid. */
function dearerThanPaid(
  inventory: EventInventory,
  held: readonly TicketLine[],
  order: Order,
  loss: CancellationLoss,
) {
  const left = [...loss.lines]
  const byPaid = new Map<number, TicketLine[]>()
  for (const line of held) {
    const at = left.findIndex(
      old =>
        likePriceType(inventory, old) === line.priceType &&
        likeType(inventory, old)?.type === line.ticketType,
    )
    const paidMinor = unplaced(order)[0]?.priceMinor ?? refundableMinor(order, left.splice(at, 1))
    if (line.priceMinor > paidMinor) byPaid.set(paidMinor, [...(byPaid.get(paidMinor) ?? []), line])
  }
  return byPaid
}

/** Pays from the gift cards that received the refund for the lost tickets. A card issued for that refund is used first. */
function creditIn(
  { refunds }: Order,
  lostIn: string,
  sumMinor: number,
): Input<'selling', 'commit'>['payments'] {
  if (sumMinor <= 0) return [{ method: 'cash', amountMinor: 0, tenderedMinor: 0 }]
  let leftMinor = sumMinor
  return refunds
    .filter(refund => refund.operationId === lostIn && refund.method === 'gift')
    .sort((one, other) => Number(other.status === 'paid') - Number(one.status === 'paid'))
    .flatMap(({ reference: code = '', amountMinor: atMostMinor }) => {
      const amountMinor = Math.min(leftMinor, atMostMinor)
      leftMinor -= amountMinor
      return amountMinor > 0 ? [{ method: 'gift' as const, code, amountMinor }] : []
    })
}
