import { typedMinor, typedPrice } from '#shared/base/money'
import { type SellingSettings, sellingSettings } from '#shared/settings/contract'
import { terminal } from '../../transport'
import { CheckBox } from '../../ui/check-box'
import { TextField } from '../../ui/field'
import { MoneyField } from '../../ui/money-field'
import { amountText, count } from '../../ui/text'
import { settingsText } from '../../ui/text/later'
import { textProblem } from '../../ui/text-problem'
import { typedBasisPoints } from '../../ui/typed-numbers'
import { useAction } from '../../ui/use-action'
import type { Problems } from '../../ui/use-form'
import { SettingsCard } from './parts/settings-card'
import { useDraft } from './parts/use-draft'

const text = settingsText.charges
const { problems: say } = settingsText

interface ChargesDraft {
  hasFee: boolean
  feeName: string
  fee: string
  hasTax: boolean
  taxName: string
  rate: string
  roundsEuro: boolean
}

const chargesOf = ({ fee, tax, roundsEuro }: SellingSettings): ChargesDraft => ({
  roundsEuro,
  hasFee: fee !== null,
  feeName: fee?.name ?? '',
  fee: fee ? amountText(fee.perTicketMinor, fee.currency) : '',
  hasTax: tax !== null,
  taxName: tax?.name ?? '',
  rate: tax ? count(tax.basisPoints / 100) : '',
})

const withCharges = (selling: SellingSettings, draft: ChargesDraft, currency: string): SellingSettings => ({
  ...selling,
  roundsEuro: draft.roundsEuro,
  fee: draft.hasFee
    ? {
        name: draft.feeName.trim(),
        perTicketMinor: typedMinor(draft.fee.trim(), currency) ?? 0,
        currency,
      }
    : null,
  tax: draft.hasTax ? { name: draft.taxName.trim(), basisPoints: typedBasisPoints(draft.rate) ?? 0 } : null,
})

/** Sets the fee on every ticket, and the tax included in every price. */
export function ChargesCard({
  now,
  currency: ofHouse,
  onSaved,
}: {
  now: SellingSettings
  currency: string
  onSaved(selling: SellingSettings): void
}) {
  const currency = now.fee?.currency ?? ofHouse
  const { draft, seen, isDirty, set, forget } = useDraft('charges', chargesOf(now))
  const save = useAction(async (before: SellingSettings, wanted: SellingSettings) => {
    onSaved(await terminal.settings.setSelling({ seen: before, wanted }))
    forget()
  })
  return (
    <SettingsCard
      title={text.title}
      isDirty={isDirty}
      state={save.state}
      findProblems={() => problemsOf(draft, currency)}
      onSave={() => save.run(withCharges(now, seen, currency), withCharges(now, draft, currency))}
    >
      {problems => (
        <>
          <div className="col-span-2">
            <CheckBox label={text.hasFee} checked={draft.hasFee} onChecked={hasFee => set({ hasFee })} />
          </div>
          {draft.hasFee && (
            <>
              <TextField
                label={text.feeName}
                name="feeName"
                value={draft.feeName}
                onValue={feeName => set({ feeName })}
                error={problems.feeName}
                hint={text.feeNameHint}
                dir="auto"
              />
              <MoneyField
                label={text.fee}
                name="fee"
                currency={currency}
                value={draft.fee}
                onValue={fee => set({ fee })}
                error={problems.fee}
                hint={text.feeHint(currency)}
              />
            </>
          )}
          <div className="col-span-2 border-line border-t pt-2">
            <CheckBox label={text.hasTax} checked={draft.hasTax} onChecked={hasTax => set({ hasTax })} />
          </div>
          {draft.hasTax && (
            <>
              <TextField
                label={text.taxName}
                name="taxName"
                value={draft.taxName}
                onValue={taxName => set({ taxName })}
                error={problems.taxName}
                hint={text.taxNameHint}
                dir="auto"
              />
              <TextField
                label={text.rate}
                name="rate"
                unit="%"
                inputMode="decimal"
                value={draft.rate}
                onValue={rate => set({ rate })}
                error={problems.rate}
                hint={text.rateHint}
                className="figures text-right"
              />
            </>
          )}
          <div className="col-span-2 border-line border-t pt-2">
            <CheckBox
              label={text.roundsEuro}
              checked={draft.roundsEuro}
              onChecked={roundsEuro => set({ roundsEuro })}
            />
          </div>
        </>
      )}
    </SettingsCard>
  )
}

function problemsOf(draft: ChargesDraft, currency: string): Problems {
  const { fee, tax } = sellingSettings.shape
  const found = {
    feeName: draft.hasFee && textProblem(fee.unwrap().shape.name, draft.feeName, say),
    fee: draft.hasFee && !typedPrice(draft.fee.trim(), currency) && say.amount(currency),
    taxName: draft.hasTax && textProblem(tax.unwrap().shape.name, draft.taxName, say),
    rate: draft.hasTax && typedBasisPoints(draft.rate) === undefined && say.rate,
  }
  return Object.fromEntries(Object.entries(found).filter(([, sentence]) => sentence)) as Problems
}
