import { terminal } from '../../transport'
import { CheckBox } from '../../ui/check-box'
import { settingsText } from '../../ui/text/later'
import { useAction } from '../../ui/use-action'
import { SettingsCard } from './parts/settings-card'
import { useDraft } from './parts/use-draft'
import type { SellingCardProps } from './parts/use-settings'

const text = settingsText.rounding

/** Sets cash rounding for euros. Venues that use another currency see this card only while rounding is on. */
export function RoundingCard({ now, currency, onSaved }: SellingCardProps) {
  const { draft, seen, isDirty, set, forget } = useDraft('rounding', { roundsEuro: now.roundsEuro })
  const save = useAction(async () => {
    onSaved(await terminal.settings.setSelling({ seen: { ...now, ...seen }, wanted: { ...now, ...draft } }))
    forget()
  })
  if (currency !== 'EUR' && !now.roundsEuro) return null
  return (
    <SettingsCard
      title={text.title}
      isDirty={isDirty}
      state={save.state}
      findProblems={() => ({})}
      onSave={save.run}
    >
      {() => (
        <div className="col-span-2">
          <CheckBox
            label={text.roundsEuro}
            checked={draft.roundsEuro}
            onChecked={roundsEuro => set({ roundsEuro })}
          />
        </div>
      )}
    </SettingsCard>
  )
}
