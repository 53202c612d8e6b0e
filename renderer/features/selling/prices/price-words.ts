import type { Price } from '#shared/events/event'
import { counterText, named } from '../../../ui/text'

/** A price's terms in a few words, such as `for 4`; undefined if it has none. */
export function termsInWords({ party, fromCount }: Pick<Price, 'party' | 'fromCount'>): string | undefined {
  const terms = [party && counterText.forParty(party), fromCount && counterText.fromCount(fromCount)]
  return terms.filter(Boolean).join(', ') || undefined
}

/** A price's name with its terms: `Family · for 4`. */
export const priceInWords = (price: Pick<Price, 'name' | 'party' | 'fromCount'>): string =>
  [named(price.name), termsInWords(price)].filter(Boolean).join(' · ')
