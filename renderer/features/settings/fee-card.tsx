import { typedMinor, typedPrice } from '#shared/base/money'
import { type SellingSettings, sellingSettings } from '#shared/settings/contract'
import { terminal } from '../../transport'
import { CheckBox } from '../../ui/check-box'
import { TextField } from '../../ui/field'
import { MoneyField } from '../../ui/money-field'
import { amountText } from '../../ui/text'
import { settingsText } from '../../ui/text/later'
import { textProblem } from '../../ui/text-problem'
import { useAction } from '../../ui/use-action'
import type { FormProblems } from '../../ui/use-form'
import { SettingsCard } from './parts/settings-card'
import { useDraft } from './parts/use-draft'
import type { SellingCardProps } from './parts/use-settings'

const text = settingsText.charges
const { problems: say } = settingsText

interface FeeDraft {
  hasFee: boolean
  feeName: string
  fee: string
}

const feeOf = ({ fee }: SellingSettings): FeeDraft => ({
  hasFee: fee !== null,
  feeName: fee?.name ?? '',
  fee: fee ? amountText(fee.perTicketMinor, fee.currency) : '',
})

const withFee = (selling: SellingSettings, draft: FeeDraft, currency: string): SellingSettings => ({
  ...selling,
  fee: draft.hasFee
    ? {
        name: draft.feeName.trim(),
        perTicketMinor: typedMinor(draft.fee.trim(), currency) ?? 0,
        currency,
      }
    : null,
})

/** Sets the fee charged on every ticket. */
export function FeeCard({ now, currency: ofVenue, onSaved }: SellingCardProps) {
  const currency = now.fee?.currency ?? ofVenue
  const { draft, seen, isDirty, set, forget } = useDraft('fee', feeOf(now))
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
      onSave={() => save.run(withFee(now, seen, currency), withFee(now, draft, currency))}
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
        </>
      )}
    </SettingsCard>
  )
}

function problemsOf(draft: FeeDraft, currency: string): FormProblems {
  const { fee } = sellingSettings.shape
  const found = {
    feeName: draft.hasFee && textProblem(fee.unwrap().shape.name, draft.feeName, say),
    fee: draft.hasFee && !typedPrice(draft.fee.trim(), currency) && say.amount(currency),
  }
  return Object.fromEntries(Object.entries(found).filter(([, sentence]) => sentence)) as FormProblems
}
