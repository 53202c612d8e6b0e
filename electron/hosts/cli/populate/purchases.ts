import { v7 } from 'uuid'
import type { TicketLine } from '#shared/orders/order'
import type { Random } from '../../../services/demo/venue/random'
import type { PastSale } from '../../../services/orders/past-sales'
import { type EventOnSale, leftOf, type PopulatedOffer } from './events'
import type { PopulatedTill } from './people'

/** The maximum number of tickets of one type in a purchase, and the probability that a purchase includes a second type. */
const ticketsAtOnce = 6
const secondTypeShare = 0.2
const cashShare = 0.4

/** Generates a purchase from the remaining tickets of `onSale`, and counts its tickets as sold. */
export function drawPurchase(
  onSale: EventOnSale,
  who: { till: PopulatedTill; buyer: string | undefined; atMs: number },
  random: Random,
): PastSale {
  const { event } = onSale
  const available = random.shuffled(onSale.offers.filter(({ capacity, sold }) => sold < capacity))
  const chosen = available.slice(0, random.next() < secondTypeShare ? 2 : 1)
  const lines = chosen.flatMap(offer => drawLines(onSale, offer, random))
  const totalMinor = lines.reduce((sum, line) => sum + line.priceMinor, 0)
  const at = new Date(who.atMs).toISOString()
  return {
    orderId: v7({ msecs: who.atMs, random: random.bytes(16) }),
    startedAt: at,
    settledAt: at,
    seller: who.till.seller.username,
    sellerName: who.till.seller.name,
    buyer: who.buyer,
    currency: event.currency,
    lines,
    paid:
      random.next() < cashShare
        ? { method: 'cash', tenderedMinor: totalMinor }
        : { method: 'card', cardLastFour: String(random.below(10_000)).padStart(4, '0') },
  }
}

/** Picks an event that still has tickets, weighted by popularity. Returns undefined if all are sold out. */
export function chooseEvent(events: readonly EventOnSale[], random: Random): EventOnSale | undefined {
  const open = events.filter(event => leftOf(event) > 0)
  return open.length > 0 ? random.weighted(open, ({ popularity }) => popularity) : undefined
}

function drawLines({ event }: EventOnSale, offer: PopulatedOffer, random: Random): TicketLine[] {
  const { ticketType, areaId, areaName } = offer
  const { eventId, name: eventName, start: eventStart } = event
  const quantity = Math.min(1 + random.below(ticketsAtOnce), offer.capacity - offer.sold)
  return Array.from({ length: quantity }, (): TicketLine => {
    const { priceType, name: priceName, priceMinor } = random.pick(ticketType.prices)
    const { slot, placeLabel } = offer.place(offer.sold++)
    const { type, name: ticketName } = ticketType
    // The fields are written out for speed, because most of the time needed to generate a million keys is spent here.
    return {
      eventId,
      areaId,
      slot,
      areaName,
      placeLabel,
      eventName,
      eventStart,
      ticketType: type,
      ticketName,
      priceType,
      priceName,
      priceMinor,
    }
  })
}
