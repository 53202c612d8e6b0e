import type { VenueListName } from '../../../events/venue-lists'
import { counted } from '../format'

/** Text for the pages that edit the venue's lists. */
export const listsText = {
  intro:
    'The options offered when you set up an event. Renaming one also updates current and upcoming events.',
  names: {
    priceTypes: 'Price types',
    ticketTypes: 'Ticket types',
    eventTypes: 'Event types',
    locations: 'Locations',
  } satisfies Record<VenueListName, string>,
  about: {
    priceTypes:
      'The first eight use the keys F1 to F8 in every event. Cashiers choose the others from a list.',
    ticketTypes: 'The kinds of ticket an event can offer, such as Stalls or Standing.',
    eventTypes:
      'For example, Concert or Theatre. You can filter events by type at the counter and in reports.',
    locations:
      'The location and its address appear on tickets, in emails and in calendars. Your own halls use the venue’s address.',
  } satisfies Record<VenueListName, string>,
  where: {
    label: 'Address',
    kinds: { unsaid: 'Not specified', house: 'At the venue', away: 'Elsewhere' },
    street: 'Street',
    postalCode: 'Postcode',
    city: 'Town',
    none: 'No address on tickets',
  },
  empty: 'This list is empty.',
  name: 'Name',
  save: 'Save',
  used: (events: number) => `used in ${counted(events, 'event')}`,
  edit: (name: string) => `Edit ${name}`,
  up: (name: string) => `Move ${name} up`,
  down: (name: string) => `Move ${name} down`,
  remove: (name: string) => `Remove ${name}`,
  kept: (name: string) => `${name} cannot be removed while events use it`,
}
