import { type DrawerPaper, drawerPaper, type PaperSubject } from '#shared/drawers/paper/index'
import { catalogues } from '#shared/languages/all'
import type { Replica } from '../../../replica'
import { issuerOf, type PaperHouse, paperHouse } from './house'
import { type Signatures, zSignature } from './signatures'
import { wordingOf } from './wording'

/** A paper of the drawer under the house's name. */
export interface HeadedPaper extends DrawerPaper {
  house: PaperHouse
  issuer: string[]
  /** The word that marks a copy. */
  copy?: string
  /** It takes more pages instead of smaller letters. */
  keepsSize?: boolean
}

export async function headedPaper(
  { replica: { state }, signing }: { replica: Replica; signing: Signatures },
  subject: PaperSubject,
  isCopy: boolean,
): Promise<HeadedPaper> {
  const house = paperHouse(state)
  const words = catalogues[house.language]
  const people = Object.fromEntries([...state.staff.values()].map(({ username, name }) => [username, name]))
  const { timeZone } = house
  const { text, named } = wordingOf(house)
  const paper = drawerPaper(subject, { ...words, timeZone, people, named })
  const lines = subject.is === 'z' ? await zSignature(signing, subject.closing, house) : []
  return {
    ...paper,
    sections: [...paper.sections, ...(lines.length > 0 ? [{ title: text.signature.title, lines }] : [])],
    house,
    issuer: issuerOf({ ...house, bankAccount: undefined }),
    ...(isCopy && { copy: words.drawerPaperText.copy }),
  }
}
