import { countryOfTimeZone } from './countries'

const townFirst =
  'AU BD BM BR CA CO EG GB GG GI ID IE IM IN JE JP KE KR LK LV MT NG NZ PK PR SA SG TH TW UA US VN ZA'.split(
    ' ',
  )

interface Town {
  city: string
  postalCode?: string | undefined
}

/** Town and postcode in their country's order: `Ludlow SY8 1TP`, but `24103 Kiel`. */
export const townLine = ({ city, postalCode }: Town, country: string): string =>
  (townFirst.includes(country) ? [city, postalCode] : [postalCode, city]).filter(Boolean).join(' ')

/** The venue's address on one line. The country is inferred from its time zone. */
export function venueAddress(venue: Town & { address?: string | undefined; timeZone: string }): string {
  const town = venue.postalCode ? townLine(venue, countryOfTimeZone(venue.timeZone)) : venue.city
  return [venue.address, town].filter(Boolean).join(', ')
}
