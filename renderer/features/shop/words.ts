/* The language changes without a reload, so always read these during rendering. */

import type { CustomerTicket } from '#shared/audience/contract'
import type { Language } from '#shared/base/language'
import { isAmericanEnglish } from '#shared/base/region'
import { namesIn } from '#shared/base/venue-languages'
import { seatOf } from '#shared/halls/place-label'
import { seatNoteOf } from '#shared/halls/seat-note'
import type * as english from '#shared/languages/en/shop/index'
import { withRegionalFormat } from '#shared/languages/regional'
import type { ShopOutput } from '#shared/shop/contract'

const translations = import.meta.glob<typeof english>('../../../shared/languages/*/shop/index.ts')

/** The parts of the catalogue that the shop uses. */
export let words: typeof english
export let text: typeof english.shopText
/** The venue's own translation of a stored name. */
export let named: (stored: string) => string
let timeZone = 'UTC'

export async function loadWords(language: Language, venue: ShopOutput<'venue'> | undefined): Promise<void> {
  const load = translations[`../../../shared/languages/${language}/shop/index.ts`]
  if (!load) throw new Error(`the shop has no text in ${language}`)
  const own = await load()
  const local = isAmericanEnglish(language, venue?.region)
    ? (await import('#shared/languages/american/overlay')).inAmerican(own)
    : own
  words = withRegionalFormat(local, venue?.region)
  text = words.shopText
  named = namesIn(language, venue?.languages?.names ?? [])
  timeZone = venue?.timeZone ?? timeZone
}

export const money = (minor: number, currency: string, style?: 'short') =>
  words.format.formatMoney(minor, currency, style)

export const dateOf = (instant: string, parts: Intl.DateTimeFormatOptions) =>
  words.format.date(instant, timeZone, parts)

/** `19:30` */
export const timeOf = (instant: string) => dateOf(instant, { hour: '2-digit', minute: '2-digit' })

/** `Fri 4 Dec 2026` */
export const dayOf = (instant: string) =>
  dateOf(instant, { weekday: 'short', day: 'numeric', month: 'short', year: 'numeric' })

/** `Fri 4 Dec 2026, 19:30` */
export const momentOf = (instant: string) => `${dayOf(instant)}, ${timeOf(instant)}`

export const unbroken = (phrase: string) => phrase.replaceAll(' ', '\u00a0')

/** `Stalls · Row F, seat 9 · Wheelchair space`, or the name of a standing ticket. */
export function placeOf(ticket: CustomerTicket): string {
  const seat = seatOf(ticket.placeLabel)
  if (!seat) return named(ticket.ticketName)
  const inRow = unbroken(words.placeText.inRow(seat.row, seat.seat, 1))
  return [named(ticket.areaName), inRow, seatNoteOf(ticket, words.planText.kinds, named)]
    .filter(Boolean)
    .join(' · ')
}
