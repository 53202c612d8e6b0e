import { typedPrice } from '#shared/base/money'
import type { Taxable } from '#shared/orders/extras'
import { chargesOfProduction } from '#shared/selling/charges'
import { type ProductionCharges, productionCharges } from '#shared/settings/contract'
import { useCharges } from '../../../stores/terminal'
import { terminal } from '../../../transport'
import { CheckBox } from '../../../ui/check-box'
import { TextField } from '../../../ui/field'
import { MoneyField } from '../../../ui/money-field'
import { problemsIn } from '../../../ui/problems-in'
import { amountText, count, format } from '../../../ui/text'
import { accountsText, settingsText } from '../../../ui/text/later'
import { textProblem } from '../../../ui/text-problem'
import { useAction } from '../../../ui/use-action'
import type { FormProblems } from '../../../ui/use-form'
import { AddedTaxFields, taxableParts } from './added-tax-fields'
import { SettingsCard } from './settings-card'
import {
  addedTaxesOf,
  addedTaxProblems,
  includedTaxOf,
  includedTaxProblems,
  type TypedAddedTax,
  taxKindOf,
  typedAddedTaxes,
  typedIncludedTax,
} from './tax-draft'
import { useDraft } from './use-draft'

const text = { ...settingsText.charges, ...accountsText.ofProduction }
const { problems: say } = settingsText

type TextName = 'rate' | 'taxName' | 'fee' | 'feeName'
type ChargesDraft = Record<TextName, string> & { hasOwnTaxes: boolean; added: TypedAddedTax[] }

/** Sets a production's own taxes and first fee. An empty field falls back to the venue's setting. */
export function ProductionChargesCard(props: { productionId: string; currency: string }) {
  const { productionId } = props
  const venue = useCharges()
  const { tax, addedTaxes, fee } = chargesOfProduction(productionId, venue) ?? {}
  const currency = fee?.currency ?? props.currency
  const { draft, seen, isDirty, set, forget } = useDraft<ChargesDraft>(`charges of ${productionId}`, {
    ...typedIncludedTax(tax, venue.tax?.name),
    hasOwnTaxes: addedTaxes !== undefined,
    added: typedAddedTaxes(addedTaxes ?? venue.addedTaxes),
    fee: fee ? amountText(fee.perTicketMinor, currency) : '',
    feeName: (fee ?? venue.fee)?.name ?? text.usualFee,
  })
  const save = useAction(async () => {
    await terminal.settings.setCharges({
      productionId,
      seen: chargesOf(seen, currency),
      wanted: chargesOf(draft, currency),
    })
    forget()
  })
  const venueRate = `${count((venue.tax?.basisPoints ?? 0) / 100)}\u00a0%`
  const venueFee = format.formatMoney(
    venue.fee?.currency === currency ? venue.fee.perTicketMinor : 0,
    currency,
  )
  // Taxes of the other kind stay visible, so that they can be removed before the venue changes its kind.
  const isAdded = taxKindOf(venue) === 'added'
  const parts = taxableParts(venue)
  parts.delete('merchandise')
  const field = (name: TextName, problems: FormProblems) => ({
    name,
    label: text[name],
    value: draft[name],
    error: problems[name],
    onValue: (value: string) => set({ [name]: value }),
  })
  return (
    <SettingsCard
      title={text.title}
      isDirty={isDirty}
      state={save.state}
      findProblems={() => problemsOf(draft, currency, [...parts.keys()])}
      onSave={() => save.run()}
    >
      {problems => (
        <>
          <p className="col-span-2 text-ink-soft">{text.about}</p>
          {(!isAdded || tax) && (
            <TextField
              {...field('rate', problems)}
              unit="%"
              inputMode="decimal"
              hint={`${text.asHouse(venueRate)} ${text.exemptHint}`}
              className="figures text-right"
            />
          )}
          <MoneyField {...field('fee', problems)} currency={currency} hint={text.asHouse(venueFee)} />
          {draft.rate.trim() ? (
            <TextField {...field('taxName', problems)} dir="auto" />
          ) : (
            !isAdded && <span />
          )}
          {draft.fee.trim() && <TextField {...field('feeName', problems)} dir="auto" />}
          {(isAdded || addedTaxes) && (
            <div className="col-span-2">
              <CheckBox
                label={text.hasOwnTaxes}
                checked={draft.hasOwnTaxes}
                onChecked={hasOwnTaxes => set({ hasOwnTaxes })}
              />
            </div>
          )}
          {draft.hasOwnTaxes && (
            <AddedTaxFields
              taxes={draft.added}
              parts={parts}
              problems={problems}
              onChange={added => set({ added })}
            />
          )}
        </>
      )}
    </SettingsCard>
  )
}

const chargesOf = (draft: ChargesDraft, currency: string): ProductionCharges => ({
  tax: includedTaxOf(draft),
  addedTaxes: draft.hasOwnTaxes ? addedTaxesOf(draft.added) : null,
  fee: draft.fee.trim()
    ? { name: draft.feeName.trim(), perTicketMinor: typedPrice(draft.fee.trim(), currency) ?? 0, currency }
    : null,
})

const problemsOf = (draft: ChargesDraft, currency: string, parts: readonly Taxable[]): FormProblems =>
  problemsIn({
    ...includedTaxProblems(draft),
    ...(draft.hasOwnTaxes && addedTaxProblems(draft.added, parts)),
    fee: draft.fee.trim() && typedPrice(draft.fee.trim(), currency) === undefined && say.amount(currency),
    feeName:
      draft.fee.trim() && textProblem(productionCharges.shape.fee.unwrap().shape.name, draft.feeName, say),
  })
