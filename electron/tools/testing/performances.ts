import { newId } from '#shared/base/ids'
import type { NewPrice } from '#shared/events/make-events'
import type { PlaceSelection } from '#shared/selling/contract'
import type { NewEvent } from '../../services/events/making'

const loadedAt = Date.now()

/** The instant `days` days from now. Repeated calls return the same value. */
export const inDays = (days: number): string => new Date(loadedAt + days * 86_400_000).toISOString()

export const adultPrice: NewPrice = { priceType: 'adult', name: 'Adult', priceMinor: 20_00 }

/** A ticket type for zone `a` of a `gridPlan`. */
export const frontTicket = (prices = [adultPrice]): NewEvent['ticketTypes'][number] => ({
  type: 'front',
  name: 'Front',
  note: '',
  perOrder: null,
  sells: { by: 'zones', zones: ['a'] },
  prices,
})

/** The input to `events.create` for a performance that sells `frontTicket`. Pass its plan in `change`. */
export const newPerformance = (eventId: string, change: Partial<NewEvent>, start = inDays(1)): NewEvent => ({
  operationId: newId(),
  eventId,
  slug: 'hamlet',
  status: 'on-sale',
  details: {
    name: 'Hamlet',
    presenter: '',
    type: 'Theatre',
    location: 'Main stage',
    description: '',
    start,
    end: null,
    doors: null,
    salesFrom: null,
    salesUntil: null,
    currency: 'EUR',
  },
  areas: [],
  ticketTypes: [frontTicket()],
  ...change,
})

/** One adult seat in the first section of a performance created by `newPerformance`. */
export const seatOf = (eventId: string, slot: number): PlaceSelection[] => [
  { pick: 'slot', eventId, areaId: 's1', slot, ticketType: 'front', priceType: 'adult' },
]
