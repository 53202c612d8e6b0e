import { sellingSettings } from '#shared/settings/contract'
import { terminal } from '../../transport'
import { Tag } from '../../ui/chip'
import { TextField } from '../../ui/field'
import { count } from '../../ui/text'
import { settingsText } from '../../ui/text/later'
import { textProblem } from '../../ui/text-problem'
import { typedBasisPoints } from '../../ui/typed-numbers'
import { useAction } from '../../ui/use-action'
import type { FormProblems } from '../../ui/use-form'
import { SettingsCard } from './parts/settings-card'
import { useDraft } from './parts/use-draft'
import type { SellingCardProps } from './parts/use-settings'

const { tax: text, problems: say } = settingsText

interface TypedTax {
  rate: string
  taxName: string
}

function taxOf({ rate, taxName }: TypedTax) {
  return rate.trim() === '' ? null : { name: taxName.trim(), basisPoints: typedBasisPoints(rate) ?? 0 }
}

function problemsOf({ rate, taxName }: TypedTax): FormProblems {
  if (rate.trim() === '') return {}
  const ofName = textProblem(sellingSettings.shape.tax.unwrap().shape.name, taxName, say)
  return {
    ...(typedBasisPoints(rate) === undefined && { rate: say.rate }),
    ...(ofName && { taxName: ofName }),
  }
}

/** Sets the tax that is included in prices and in the fee. */
export function TaxCard({ now, onSaved }: SellingCardProps) {
  const { draft, seen, isDirty, set, forget } = useDraft<TypedTax>('tax', {
    rate: now.tax ? count(now.tax.basisPoints / 100) : '',
    taxName: now.tax?.name ?? text.usualName,
  })
  const save = useAction(async () => {
    const change = { seen: { ...now, tax: taxOf(seen) }, wanted: { ...now, tax: taxOf(draft) } }
    onSaved(await terminal.settings.setSelling(change))
    forget()
  })
  return (
    <SettingsCard
      title={text.title}
      aside={!now.tax && <Tag tone="warn">{text.none}</Tag>}
      isDirty={isDirty}
      state={save.state}
      findProblems={() => problemsOf(draft)}
      onSave={save.run}
    >
      {problems => (
        <>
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
          <TextField
            label={text.name}
            name="taxName"
            value={draft.taxName}
            onValue={taxName => set({ taxName })}
            error={problems.taxName}
            hint={text.nameHint}
            dir="auto"
          />
        </>
      )}
    </SettingsCard>
  )
}
