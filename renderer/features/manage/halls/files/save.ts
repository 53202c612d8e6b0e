import { slugOf } from '#shared/domain/event-details'
import { languageFor } from '#shared/domain/house-languages'
import type { Catalogue } from '#shared/languages/index'
import { useTerminal } from '../../../../stores/terminal'
import { saveFile } from '../../../../ui/documents'
import { catalogueOf } from '../../../../ui/text/language'

const types = { csv: 'text/csv;charset=utf-8', json: 'application/json' }

/** The desktop application saves only files whose names begin as these do. */
export const savePlanFile = (name: string, ending: keyof typeof types, content: string): void =>
  saveFile(new Blob([content], { type: types[ending] }), `plan-${slugOf(name) || 'hall'}.${ending}`)

/** Returns a function that loads the words of the house's books, which decide how a CSV writes its numbers. */
export function useBooksWords(): () => Promise<Catalogue> {
  const language = useTerminal(state => languageFor('books', state.welcome?.languages))
  return () => catalogueOf(language)
}
