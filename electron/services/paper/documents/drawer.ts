import { type DrawerPaper, drawerPaper, type PaperSubject } from '#shared/drawer/paper/index'
import { catalogues } from '#shared/languages/all'
import type { ReplicaState } from '../../../replica'
import { issuerOf, type PaperHouse, paperHouse } from './house'
import { wordingOf } from './wording'

/** A paper of the drawer under the house's name. */
export interface HeadedPaper extends DrawerPaper {
  house: PaperHouse
  issuer: string[]
  /** The word that marks a copy. */
  copy?: string
}

export function headedPaper(state: ReplicaState, subject: PaperSubject, isCopy: boolean): HeadedPaper {
  const house = paperHouse(state)
  const { drawerPaperText, methodWords, format } = catalogues[house.language]
  const people = Object.fromEntries([...state.staff.values()].map(({ username, name }) => [username, name]))
  const { timeZone } = house
  const { named } = wordingOf(house)
  return {
    ...drawerPaper(subject, { drawerPaperText, methodWords, format, timeZone, people, named }),
    house,
    issuer: issuerOf({ ...house, bankAccount: undefined }),
    ...(isCopy && { copy: drawerPaperText.copy }),
  }
}
