import type { OfferedEvent } from '#shared/api/http/programme'
import { amountText } from '#shared/base/money'
import { isForOne } from '#shared/events/price-terms'
import { withFeeMinor } from '#shared/selling/charges'

const schema = 'https://schema.org'

/** The programme as JSON-LD. It has no `<`, so it can stand in a web page's script element as it is. */
export function structuredDataOf(
  events: readonly OfferedEvent[],
  house: { name: string; address?: string | undefined; city: string },
): string {
  const graph = events.map(event => ({
    '@type': 'Event',
    identifier: event.eventId,
    name: event.name,
    description: event.description || undefined,
    startDate: event.start,
    endDate: event.end,
    doorTime: event.doors,
    eventStatus: `${schema}/${event.status === 'cancelled' ? 'EventCancelled' : 'EventScheduled'}`,
    location: { '@type': 'Place', name: event.location, address: house.address || house.city || undefined },
    organizer: { '@type': 'Organization', name: event.presenter || house.name },
    offers: offersOf(event),
  }))
  return JSON.stringify({ '@context': schema, '@graph': graph }).replaceAll('<', '\\u003c')
}

/** The prices that one person can pay now, with the fee. */
function offersOf({ ticketTypes, currency, feeMinor }: OfferedEvent) {
  return ticketTypes
    .filter(({ isOnSale }) => isOnSale)
    .flatMap(({ name, prices, isSoldOut }) =>
      prices.filter(isForOne).map(price => ({
        '@type': 'Offer',
        name: `${name}, ${price.name}`,
        price: amountText(withFeeMinor(price, feeMinor), currency),
        priceCurrency: currency,
        availability: `${schema}/${isSoldOut ? 'SoldOut' : 'InStock'}`,
      })),
    )
}
