import { allEnglish, type HouseLanguages, languageFor } from '#shared/base/house-languages'
import type { Language } from '#shared/base/language'
import { houseAddress } from '#shared/base/postal-address'
import { catalogues } from '#shared/languages/all'
import { type ReplicaState, settingOf, venueOf } from '../../../replica'

/** The house's details, printed on every paper. */
export interface PaperHouse {
  name: string
  /** Street and town, if set. */
  address?: string | undefined
  taxNumber?: string | undefined
  bankAccount?: string | undefined
  /** The IANA zone of printed times. */
  timeZone: string
  /** The language of this paper: that of the house's books, or on a ticket the guest's. */
  language: Language
  languages: HouseLanguages
  /** The colour of the house, such as `#1f4fd6`. */
  accent: string
  /** A sentence at the foot of every paper. */
  note?: string | undefined
  /** In a training: the words that mark every paper as not valid. */
  mark?: string | undefined
}

/** The house's tax number and bank account, a line each. */
export function issuerOf({ language, taxNumber, bankAccount }: PaperHouse): string[] {
  const text = catalogues[language].paperText
  return [taxNumber && text.taxNumber(taxNumber), bankAccount && text.bankAccount(bankAccount)].flatMap(
    line => line || [],
  )
}

const defaultAccent = '#1f4fd6'

/** The house of an event, or the one this cluster sells for, as its papers show it. */
export function paperHouse(state: ReplicaState, venueId?: string): PaperHouse {
  const chosen = settingOf(state, 'venue')
  const venue = (venueId ? state.venues.get(venueId)?.value : undefined) ?? venueOf(state)
  const address = venue && houseAddress(venue)
  const languages = chosen?.languages ?? allEnglish
  const language = languageFor('books', languages)
  return {
    language,
    languages,
    name: venue?.name ?? catalogues[language].paperText.unnamedHouse,
    ...(address && { address }),
    taxNumber: venue?.taxNumber,
    bankAccount: venue?.bankAccount,
    timeZone: venue?.timeZone ?? 'UTC',
    accent: chosen?.accent ?? defaultAccent,
    ...(chosen?.paperNote && { note: chosen.paperNote }),
    ...(settingOf(state, 'training') && { mark: catalogues[language].trainingText.mark }),
  }
}

/** The lines under the house's name on a letter. */
export function letterheadOf(state: ReplicaState): string[] {
  const house = paperHouse(state)
  return [...(house.address ? [house.address] : []), ...issuerOf(house)]
}
