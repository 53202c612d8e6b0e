import { markets } from '#shared/base/region'
import { type AddedTax, addedTax, percentOf, type Taxable, taxAccounts, taxable } from '#shared/orders/extras'
import type { Charges } from '#shared/selling/charges'
import { problemsIn } from '../../../ui/problems-in'
import { count } from '../../../ui/text'
import { region } from '../../../ui/text/language'
import { settingsText } from '../../../ui/text/later'
import { textProblem } from '../../../ui/text-problem'
import { typedBasisPoints, typedMillionths } from '../../../ui/typed-numbers'
import type { FormProblems } from '../../../ui/use-form'

/* Taxes as they are typed for the venue or for a production. A tax without a rate is not charged. */

const { tax: text, problems: say } = settingsText
const usual = region && markets[region.country]?.tax

export type TaxKind = 'included' | 'added'

/** The venue's kind of tax, or else the usual kind in its country. */
export const taxKindOf = (venue: { tax?: unknown; addedTaxes?: unknown }): TaxKind =>
  venue.addedTaxes ? 'added' : venue.tax ? 'included' : (usual?.kind ?? 'included')

export const usualTaxName = (kind: TaxKind): string =>
  usual?.kind === kind ? usual.name : text.usualNames[kind]

export interface TypedIncludedTax {
  rate: string
  taxName: string
}

export const typedIncludedTax = (
  tax: Charges['tax'] | null,
  name = usualTaxName('included'),
): TypedIncludedTax => ({
  rate: tax ? count(tax.basisPoints / 100) : '',
  taxName: tax?.name ?? name,
})

export const includedTaxOf = ({ rate, taxName }: TypedIncludedTax) =>
  rate.trim() ? { name: taxName.trim(), basisPoints: typedBasisPoints(rate) ?? 0 } : null

export const includedTaxProblems = ({ rate, taxName }: TypedIncludedTax): FormProblems =>
  problemsIn(
    rate.trim()
      ? {
          rate: typedBasisPoints(rate) === undefined && say.rate,
          taxName: textProblem(addedTax.shape.name, taxName, say),
        }
      : {},
  )

export type TypedAddedTax = Pick<AddedTax, 'account' | 'name' | 'on'> & { rate: string }

/** A new tax takes the first free account, and applies to everything. */
export function withAnotherTax(taxes: readonly TypedAddedTax[]): TypedAddedTax[] {
  const account = taxAccounts.find(free => !taxes.some(tax => tax.account === free))
  const name = taxes.length === 0 ? usualTaxName('added') : ''
  return account ? [...taxes, { account, name, rate: '', on: [...taxable.options] }] : [...taxes]
}

export const typedAddedTaxes = (taxes: readonly AddedTax[] | null | undefined): TypedAddedTax[] =>
  taxes?.length
    ? taxes.map(({ account, name, rate, on }) => ({ account, name, rate: count(percentOf(rate)), on }))
    : withAnotherTax([])

export const addedTaxesOf = (taxes: readonly TypedAddedTax[]): AddedTax[] =>
  taxes.flatMap(tax =>
    tax.rate.trim() ? { ...tax, name: tax.name.trim(), rate: typedMillionths(tax.rate) ?? 0 } : [],
  )

/** @param shown the parts that have a checkbox */
export const addedTaxProblems = (taxes: readonly TypedAddedTax[], shown: readonly Taxable[]): FormProblems =>
  Object.assign(
    {},
    ...taxes
      .filter(({ rate }) => rate.trim())
      .map(({ account, name, rate, on }) =>
        problemsIn({
          [`${account}-name`]: textProblem(addedTax.shape.name, name, say),
          [`${account}-rate`]:
            typedMillionths(rate) === undefined
              ? text.rateWrong
              : !on.some(part => shown.includes(part)) && text.onNothing,
        }),
      ),
  )
