import { z } from 'zod'
import { knownLanguage, type Language } from './language'

export const ownNamesAtMost = 1_000

const name = z.string().trim().min(1).max(200)
/** Any tag, since a later release may have more languages. */
const tag = z.string().max(20)

/** What the venue calls one of its areas, tickets, prices or events in a language: `Stalls` is `Parkett` in `de`. */
export const ownName = z.object({ language: tag, name, text: name })
export type OwnName = z.infer<typeof ownName>

/** The language of receipts, invoices and exports; that of tickets unless a sale names another; and the venue's own names. */
export const venueLanguages = z.object({
  books: tag,
  tickets: tag,
  names: z.array(ownName).max(ownNamesAtMost),
})
export type VenueLanguages = z.infer<typeof venueLanguages>

export const allEnglish: VenueLanguages = { books: 'en', tickets: 'en', names: [] }

export const languageFor = (use: 'books' | 'tickets', venue: VenueLanguages = allEnglish): Language =>
  knownLanguage(venue[use]) ?? 'en'

/** Makes a function that gives the venue's word for a name in a language, or else the name. Letter case does not matter. */
export function namesIn(language: Language, names: readonly OwnName[]): (name: string) => string {
  const words = new Map(
    names.filter(name => name.language === language).map(name => [name.name.toLowerCase(), name.text]),
  )
  return stored => words.get(stored.toLowerCase()) ?? stored
}
