import type { OfferedType } from '#shared/api/http/programme'
import { amountText } from '#shared/base/money'
import type { CalendarEntry } from '#shared/events/calendar'
import type { Event } from '#shared/events/event'
import { isForOne } from '#shared/events/price-terms'
import { withFeeMinor } from '#shared/selling/charges'

const schema = 'https://schema.org'

/** An event as it appears in the feeds. */
export interface Announced extends CalendarEntry {
  feeMinor: number
  ticketTypes: Omit<OfferedType, 'left'>[]
}

/** The programme as JSON-LD. It contains no `<`, so it can be embedded in a script element as is. */
export function structuredDataOf(events: readonly Announced[], venueName: string): string {
  const graph = events.map(announced => {
    const { event, place, url } = announced
    return {
      '@type': 'Event',
      identifier: event.eventId,
      url,
      name: event.name,
      description: event.description || undefined,
      startDate: event.start,
      endDate: event.end,
      doorTime: event.doors,
      ...statusOf(event),
      location: {
        '@type': 'Place',
        name: place.name,
        address: place.addressLine || undefined,
        containedInPlace: place.houseName && { '@type': 'Place', name: place.houseName },
      },
      organizer: { '@type': 'Organization', name: event.presenter || venueName },
      offers: offersOf(announced),
    }
  })
  return JSON.stringify({ '@context': schema, '@graph': graph }).replaceAll('<', '\\u003c')
}

function statusOf({ status, rescheduled }: Event) {
  if (status === 'cancelled') return { eventStatus: `${schema}/EventCancelled` }
  if (rescheduled) return { eventStatus: `${schema}/EventRescheduled`, previousStartDate: rescheduled.from }
  return { eventStatus: `${schema}/EventScheduled` }
}

/** The prices that an individual can currently buy without proof of eligibility. They include the fee. */
function offersOf({ event: { currency }, ticketTypes, feeMinor, url }: Announced) {
  return ticketTypes
    .filter(({ isOnSale }) => isOnSale)
    .flatMap(({ name, prices, isSoldOut }) =>
      prices
        .filter(price => isForOne(price) && !price.needsProof)
        .map(price => ({
          '@type': 'Offer',
          url,
          name: `${name}, ${price.name}`,
          price: amountText(withFeeMinor(price, feeMinor), currency),
          priceCurrency: currency,
          availability: `${schema}/${isSoldOut ? 'SoldOut' : 'InStock'}`,
        })),
    )
}
