import { venueAddress } from '../base/postal-address'
import type { Venue } from '../halls/venue'
import type { Event } from './event'
import { isSameName, type ListEntry, type PostalAddress } from './venue-lists'

/** Where a guest has to go. */
export interface EventPlace {
  /** The event's location, such as `Market Hall`. */
  name: string
  /** The venue's name, if the place is in the venue. */
  houseName?: string
  /** Absent where it is not known. */
  address?: PostalAddress
  /** Street and town in one line; empty where they are not known. */
  addressLine: string
  /** All that is known, in one line: `Market Hall, The Weighhouse, 1 Weighhouse Quay, Cork`. */
  line: string
}

interface KnownPlaces {
  venue: Pick<Venue, 'name' | 'address' | 'postalCode' | 'city' | 'timeZone'> | undefined
  hallNames: readonly string[]
  /** The entries of the venue's list of locations that say where they are. */
  locations: readonly ListEntry[]
}

/**
 * The list of locations decides where a place is. Where it is silent, the venue's halls are in the venue, and any other
 * place has no address: the venue's street could send a guest to the wrong end of town.
 */
export function placeOf(
  { location: name, plan }: Pick<Event, 'location' | 'plan'>,
  { venue, hallNames, locations }: KnownPlaces,
): EventPlace {
  const isHall = plan || [venue?.name ?? '', ...hallNames].some(candidate => isSameName(candidate, name))
  const where = locations.find(location => isSameName(location.name, name))?.where ?? (isHall ? 'house' : undefined)
  if (!where || !venue) return { name, addressLine: '', line: name }

  const ofVenue = { street: venue.address ?? '', postalCode: venue.postalCode ?? '', city: venue.city }
  const address = where === 'house' ? ofVenue : where
  const addressLine = venueAddress({ ...address, address: address.street, timeZone: venue.timeZone })
  const building = where === 'house' && !isSameName(venue.name, name) && venue.name
  return {
    name,
    ...(where === 'house' && { houseName: venue.name }),
    ...(addressLine && { address }),
    addressLine,
    line: [name, building, addressLine].filter(Boolean).join(', '),
  }
}
