import { folded } from '#shared/base/folded'
import { slugOf } from '#shared/events/event-details'
import type { ReplicaState } from '../../../replica'
import { entriesOf } from '../../events'

const usual = {
  child: /\b(child(ren)?|kids?|kind(er)?|juniors?|(under|u) ?(\d|1[0-8])s?)\b/,
  concession: /\b(conc(ession)?s?|reduced|oaps?|pensioners?|unwaged|rentner|erm(assigt\w*)?)\b/,
}

/** The house's price type that a file's name for a price has in it, also in the plural or in short. */
export function listedPriceType(state: ReplicaState, said: string) {
  const listed = entriesOf(state, 'priceTypes', Date.now()).filter(({ party }) => !party)
  const text = ` ${folded(said)} `
  const [meant] = Object.entries(usual).find(([, words]) => words.test(text)) ?? []
  const named = listed
    .filter(({ name }) => [' ', 's '].some(end => text.includes(` ${folded(name)}${end}`)))
    .sort((a, b) => b.name.length - a.name.length)
  const { priceType, name = '' } = named[0] ?? listed.find(own => meant && own.priceType === meant) ?? {}
  return priceType ? { priceType, name } : undefined
}

export const newPriceType = (said: string) => ({ priceType: slugOf(said) || 'other', name: said })

/** The price type that the house gives tickets away with, if it has one by a usual name. */
export const compType = (state: ReplicaState) =>
  listedPriceType(state, 'comp complimentary freikarte ehrenkarte')
