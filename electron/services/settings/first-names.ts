import { languageFor } from '#shared/base/venue-languages'
import { catalogues } from '#shared/languages/all'
import { type ReplicaState, settingOf } from '../../data/replica'

/** The default names that new records get, in the language of the venue's books. */
export const firstNames = (state: Pick<ReplicaState, 'settings'>) =>
  catalogues[languageFor('books', settingOf(state, 'venue')?.languages)].exportText.stored
