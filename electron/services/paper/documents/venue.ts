import type { Language } from '#shared/base/language'
import { venueAddress } from '#shared/base/postal-address'
import { allEnglish, languageFor, type VenueLanguages } from '#shared/base/venue-languages'
import { catalogues } from '#shared/languages/all'
import { placeIn, type ReplicaState, settingOf, venueOf } from '../../../data/replica'

/** The venue's details, printed on every paper. */
export interface DocumentVenue {
  name: string
  /** Street and town, if set. */
  address?: string | undefined
  taxNumber?: string | undefined
  bankAccount?: string | undefined
  /** The IANA zone of printed times. */
  timeZone: string
  /** The language of this paper: that of the venue's books, or on a ticket the guest's. */
  language: Language
  languages: VenueLanguages
  /** The colour of the venue, such as `#1f4fd6`. */
  accent: string
  /** A sentence at the foot of every paper. */
  note?: string | undefined
  /** In a training: the words that mark every paper as not valid. */
  mark?: string | undefined
  /** On a reservation's paper, which stands in for its tickets: where each event is, by its id. */
  locations?: ReadonlyMap<string, string>
}

/** The venue's tax number and bank account, a line each. */
export function issuerOf({ language, taxNumber, bankAccount }: DocumentVenue): string[] {
  const text = catalogues[language].paperText
  return [taxNumber && text.taxNumber(taxNumber), bankAccount && text.bankAccount(bankAccount)].flatMap(
    line => line || [],
  )
}

const defaultAccent = '#1f4fd6'

/** The venue of an event, or the one this cluster sells for, as its papers show it. */
export function paperVenue(state: ReplicaState, venueId?: string): DocumentVenue {
  const chosen = settingOf(state, 'venue')
  const venue = (venueId ? state.venues.get(venueId)?.value : undefined) ?? venueOf(state)
  const address = venue && venueAddress(venue)
  const languages = chosen?.languages ?? allEnglish
  const language = languageFor('books', languages)
  return {
    language,
    languages,
    name: venue?.name ?? catalogues[language].paperText.unnamedVenue,
    ...(address && { address }),
    taxNumber: venue?.taxNumber,
    bankAccount: venue?.bankAccount,
    timeZone: venue?.timeZone ?? 'UTC',
    accent: chosen?.accent ?? defaultAccent,
    ...(chosen?.paperNote && { note: chosen.paperNote }),
    ...(settingOf(state, 'training') && { mark: catalogues[language].trainingText.mark }),
  }
}

/** Where these tickets' events are. The head of the paper has the venue's own address. */
export function locationsOf(state: ReplicaState, lines: readonly { eventId: string }[]): Map<string, string> {
  const locations = new Map<string, string>()
  for (const eventId of new Set(lines.map(line => line.eventId))) {
    const event = state.inventories.get(eventId)?.event?.value
    const place = event && placeIn(state, event)
    if (place) locations.set(eventId, place.houseName ? place.name : place.line)
  }
  return locations
}

/** The lines under the venue's name on a letter. */
export function letterheadOf(state: ReplicaState): string[] {
  const venue = paperVenue(state)
  return [...(venue.address ? [venue.address] : []), ...issuerOf(venue)]
}
