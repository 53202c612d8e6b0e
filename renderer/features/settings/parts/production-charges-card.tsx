import { typedPrice } from '#shared/base/money'
import { chargesOfProduction } from '#shared/selling/charges'
import { type ProductionCharges, productionCharges } from '#shared/settings/contract'
import { useTerminal } from '../../../stores/terminal'
import { terminal } from '../../../transport'
import { TextField } from '../../../ui/field'
import { MoneyField } from '../../../ui/money-field'
import { amountText, count, format } from '../../../ui/text'
import { accountsText, settingsText } from '../../../ui/text/later'
import { textProblem } from '../../../ui/text-problem'
import { typedBasisPoints } from '../../../ui/typed-numbers'
import { useAction } from '../../../ui/use-action'
import type { FormProblems } from '../../../ui/use-form'
import { SettingsCard } from './settings-card'
import { useDraft } from './use-draft'

const text = { ...settingsText.charges, ...accountsText.ofProduction }
const { problems: say } = settingsText

type ChargesDraft = Record<'rate' | 'taxName' | 'fee' | 'feeName', string>

/** Sets a production's own tax rate and fee. An empty field falls back to the venue's setting. */
export function ProductionChargesCard(props: { productionId: string; currency: string }) {
  const { productionId } = props
  const venue = useTerminal(({ welcome }) => welcome?.charges) ?? {}
  const { tax, fee } = chargesOfProduction(productionId, venue) ?? {}
  const currency = fee?.currency ?? props.currency
  const { draft, seen, isDirty, set, forget } = useDraft<ChargesDraft>(`charges of ${productionId}`, {
    rate: tax ? count(tax.basisPoints / 100) : '',
    taxName: (tax ?? venue.tax)?.name ?? text.usualTax,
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
  const field = (name: keyof ChargesDraft, problems: FormProblems) => ({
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
      findProblems={() => problemsOf(draft, currency)}
      onSave={() => save.run()}
    >
      {problems => (
        <>
          <p className="col-span-2 text-ink-soft">{text.about}</p>
          <TextField
            {...field('rate', problems)}
            unit="%"
            inputMode="decimal"
            hint={text.asHouse(venueRate)}
            className="figures text-right"
          />
          <MoneyField {...field('fee', problems)} currency={currency} hint={text.asHouse(venueFee)} />
          {draft.rate.trim() ? <TextField {...field('taxName', problems)} dir="auto" /> : <span />}
          {draft.fee.trim() && <TextField {...field('feeName', problems)} dir="auto" />}
        </>
      )}
    </SettingsCard>
  )
}

const chargesOf = ({ rate, taxName, fee, feeName }: ChargesDraft, currency: string): ProductionCharges => ({
  tax: rate.trim() ? { name: taxName.trim(), basisPoints: typedBasisPoints(rate) ?? 0 } : null,
  fee: fee.trim()
    ? { name: feeName.trim(), perTicketMinor: typedPrice(fee.trim(), currency) ?? 0, currency }
    : null,
})

function problemsOf(draft: ChargesDraft, currency: string): FormProblems {
  const { tax, fee } = chargesOf(draft, currency)
  const { name } = productionCharges.shape.tax.unwrap().shape
  const found = {
    rate: tax && typedBasisPoints(draft.rate) === undefined && say.rate,
    taxName: tax && textProblem(name, draft.taxName, say),
    fee: fee && typedPrice(draft.fee.trim(), currency) === undefined && say.amount(currency),
    feeName: fee && textProblem(name, draft.feeName, say),
  }
  return Object.fromEntries(Object.entries(found).filter(([, sentence]) => sentence)) as FormProblems
}
