import { z } from 'zod'
import { knownLanguage, type Language } from './language'

export const ownNamesAtMost = 1_000

const name = z.string().trim().min(1).max(200)
/** Accepts any tag, since a later release may have more languages. */
const tag = z.string().max(20)

/** The venue's translation of an area, ticket, price or event name. For example, `Stalls` is `Parkett` in `de`. */
export const ownName = z.object({ language: tag, name, text: name })
export type OwnName = z.infer<typeof ownName>

/**
 * The venue's language settings:
 * - the language for receipts, invoices and exports;
 * - the default language for tickets, which a sale can override;
 * - the venue's translations of its own names.
 */
export const venueLanguages = z.object({
  books: tag,
  tickets: tag,
  names: z.array(ownName).max(ownNamesAtMost),
})
export type VenueLanguages = z.infer<typeof venueLanguages>

export const allEnglish: VenueLanguages = { books: 'en', tickets: 'en', names: [] }

export const languageFor = (use: 'books' | 'tickets', venue: VenueLanguages = allEnglish): Language =>
  knownLanguage(venue[use]) ?? 'en'

/** Whether a venue uses a language besides that of its tickets, either for its receipts or to translate its own names. */
export const hasSecondLanguage = ({ books, tickets, names }: VenueLanguages = allEnglish): boolean =>
  books !== tickets || names.some(({ language }) => language !== tickets)

/** Looks up a name in the venue's translations, ignoring case, and falls back to the name itself. */
export function namesIn(language: Language, names: readonly OwnName[]): (name: string) => string {
  const words = new Map(
    names.filter(name => name.language === language).map(name => [name.name.toLowerCase(), name.text]),
  )
  return stored => words.get(stored.toLowerCase()) ?? stored
}
