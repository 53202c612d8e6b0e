import { typedPrice } from '#shared/base/money'
import {
  type Package,
  type PackagePrice,
  type PackageTerms,
  packageLimits,
  packageTerms,
} from '#shared/seasons/package'
import { typedCount } from '../../../ui/number-field'
import { amountText } from '../../../ui/text'
import { seasonsText } from '../../../ui/text/later'
import type { FormProblems } from '../../../ui/use-form'

const say = seasonsText.form.problems

/**
 * A price that has a field in the form. `singlesMinor` is missing if the package offers this price but some of its dates
 * do not.
 */
export type OfferedPackagePrice = Omit<PackagePrice, 'priceMinor'> & { singlesMinor?: number }

export const fieldOf = ({ zone, priceType }: OfferedPackagePrice) =>
  `price.${priceType}.${zone.toLowerCase()}`

/** A package's form values. `prices` is keyed by `fieldOf`. */
export const draftOf = (pack: Package | undefined) => ({
  name: pack?.name ?? '',
  eventIds: pack?.eventIds ?? [],
  choose: String(pack?.choose ?? ''),
  follows: pack?.follows ?? '',
  isOnSale: pack?.isOnSale ?? true,
  prices: Object.fromEntries(
    pack?.prices.map(price => [fieldOf(price), amountText(price.priceMinor, pack.currency)]) ?? [],
  ),
})
export type PackageDraft = ReturnType<typeof draftOf>

/** Parses a draft into terms and validation errors. @param currencies the currencies of the package's dates */
export function readDraft(
  draft: PackageDraft,
  offered: readonly OfferedPackagePrice[],
  currencies: readonly string[],
): { terms: PackageTerms; problems: FormProblems } {
  const { eventIds, follows, isOnSale } = draft
  const [currency = '', other] = new Set(currencies)
  const problems: FormProblems = {}
  const name = draft.name.trim()
  if (!packageTerms.shape.name.safeParse(name).success) problems.name = say.name
  const isChosen = draft.choose.trim() !== ''
  const choose = typedCount(draft.choose) ?? 0
  const most = packageLimits[isChosen ? 'listed' : 'dates']
  if (eventIds.length < 2 || eventIds.length > most) problems.find = say.dates(most)
  else if (other) problems.find = say.currency
  const mostChosen = Math.min(eventIds.length, packageLimits.dates)
  if (isChosen && (choose < 2 || choose > mostChosen)) problems.choose = say.choose(Math.max(2, mostChosen))
  const prices = offered.flatMap(({ zone, priceType, priceName }) => {
    const field = fieldOf({ zone, priceType, priceName })
    const typed = draft.prices[field]?.trim()
    const priceMinor = typed && typedPrice(typed, currency)
    if (typed && !priceMinor) problems[field] = say.price
    return priceMinor ? { zone, priceType, priceName, priceMinor } : []
  })
  if (prices.length === 0 && !problems.find)
    problems[offered[0] ? fieldOf(offered[0]) : 'find'] ??= offered[0]
      ? say.noPrice
      : seasonsText.form.noZones
  const terms = { name, currency, eventIds, prices, isOnSale }
  return {
    terms: { ...terms, ...(isChosen && choose < eventIds.length && { choose }), ...(follows && { follows }) },
    problems,
  }
}
