import { languageFor, namesIn } from '#shared/base/venue-languages'
import { type OfKind, withAccessIn } from '#shared/halls/access'
import { seatNoteOf } from '#shared/halls/seat-note'
import { catalogueFor } from '#shared/languages/all'
import { methodNameOf, wordFor } from '#shared/orders/method-name'
import type { DocumentVenue } from './venue'

/** The text and formats for a document, in its language. Dates are in the venue's time zone. */
export function wordingOf({ language, languages, region, timeZone }: DocumentVenue) {
  const {
    paperText: text,
    format,
    methodWords,
    stateWords,
    counterText,
    planText,
  } = catalogueFor({ language, region })
  const ofVenue = catalogueFor({ language: languageFor('books', languages), region }).paperText
  const named = namesIn(language, languages.names)
  const dated = (options: Intl.DateTimeFormatOptions) => (instant: string) =>
    format.date(instant, timeZone, options)
  return {
    text,
    methodWords,
    methodLabel: (money: Parameters<typeof methodNameOf>[0]) =>
      wordFor(methodWords, methodNameOf(money, named)),
    stateWords,
    formatMoney: format.formatMoney,
    named,
    seatNote: (line: Parameters<typeof seatNoteOf>[0]) => seatNoteOf(line, planText.kinds, named),
    withAccess: (words: string, seats: readonly OfKind[]) => withAccessIn(counterText.seatKind, words, seats),
    /** A foreign-language ticket also has the label in the venue's language, for door staff: `Reihe / Row`. */
    forDoor: (label: 'row' | 'seat' | 'door' | 'entry' | 'date') =>
      [...new Set([text[label], ofVenue[label]])].join(' / '),
    /** `Friday 20 November 2026` */
    longDate: dated({ weekday: 'long', day: 'numeric', month: 'long', year: 'numeric' }),
    /** `20 Nov 2026` */
    shortDate: dated({ dateStyle: 'medium' }),
    timeOfDay: dated({ hour: '2-digit', minute: '2-digit' }),
    exactTime: dated({ timeStyle: 'medium' }),
    countryName: (code: string) => new Intl.DisplayNames(format.locale, { type: 'region' }).of(code) ?? code,
  }
}
