import { typedMinor } from '#shared/domain/money'
import type { DrawerRules } from '#shared/drawer/shift'
import { terminal } from '../../../transport'
import { CheckBox } from '../../../ui/check-box'
import { MoneyField } from '../../../ui/money-field'
import { amountText } from '../../../ui/text'
import { drawerText } from '../../../ui/text/later'
import { useAction } from '../../../ui/use-action'
import { SettingsCard } from './settings-card'
import { useDraft } from './use-draft'

const text = drawerText.rules

/** Sets how the house handles its cash. */
export function DrawersCard({ now, currency }: { now: DrawerRules; currency: string }) {
  const { isRequired, printsSlips, witnessFromMinor } = now
  const witnessFrom = witnessFromMinor === null ? '' : amountText(witnessFromMinor, currency)
  const { draft, seen, isDirty, set, forget } = useDraft({ isRequired, printsSlips, witnessFrom })
  const rulesOf = ({ witnessFrom: typed, ...boxes }: typeof draft): DrawerRules => ({
    ...boxes,
    witnessFromMinor: typedMinor(typed.trim(), currency) ?? null,
  })
  const save = useAction(async () => {
    await terminal.drawers.setRules({ seen: rulesOf(seen), wanted: rulesOf(draft) })
    forget()
  })
  const isUnreadable = draft.witnessFrom.trim() !== '' && rulesOf(draft).witnessFromMinor === null
  return (
    <SettingsCard
      title={text.title}
      isDirty={isDirty}
      state={save.state}
      findProblems={() => (isUnreadable ? { witnessFrom: drawerText.counting.noAmount } : {})}
      onSave={save.run}
    >
      {problems => (
        <>
          <div>
            {(['isRequired', 'printsSlips'] as const).map(name => (
              <CheckBox
                key={name}
                label={text[name]}
                checked={draft[name]}
                onChecked={is => set({ [name]: is })}
              />
            ))}
          </div>
          <MoneyField
            name="witnessFrom"
            label={text.witnessFrom}
            hint={text.witnessHint}
            currency={currency}
            value={draft.witnessFrom}
            error={problems.witnessFrom}
            onValue={typed => set({ witnessFrom: typed })}
          />
        </>
      )}
    </SettingsCard>
  )
}
