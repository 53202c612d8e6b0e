import { languageFor } from '#shared/base/venue-languages'
import type { Catalogue } from '#shared/languages/index'
import { useTerminal } from '../../../stores/terminal'
import { saveFile } from '../../../ui/documents'
import { namePartOf } from '../../../ui/name-part'
import { catalogueOf } from '../../../ui/text/language'

/** Saves a plan in a file named after its hall. The name can be in any alphabet. */
export const savePlanFile = (name: string, ending: 'csv' | 'json', content: string): void =>
  saveFile(content, `${['plan', ...namePartOf(name)].join('-')}.${ending}`)

/** Returns a function that loads the catalogue for the venue's accounting language, which determines the CSV number format. */
export function useBooksWords(): () => Promise<Catalogue> {
  const language = useTerminal(state => languageFor('books', state.welcome?.languages))
  return () => catalogueOf(language)
}
