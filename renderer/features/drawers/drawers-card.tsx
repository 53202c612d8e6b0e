import { typedMinor } from '#shared/base/money'
import { type DrawerRules, usualCashOutMinor } from '#shared/drawers/shift'
import { useDrawers } from '../../stores/drawers'
import { terminal } from '../../transport'
import { CheckBox } from '../../ui/check-box'
import { MoneyField } from '../../ui/money-field'
import { amountText } from '../../ui/text'
import { drawerText } from '../../ui/text/later'
import { useAction } from '../../ui/use-action'
import { SettingsCard } from '../settings/parts/settings-card'
import { useDraft } from '../settings/parts/use-draft'

const text = drawerText.rules

/** The venue's cash handling settings. */
export function DrawersCard() {
  const drawers = useDrawers()
  return drawers && <RulesCard now={drawers.rules} currency={drawers.currency} />
}

function RulesCard({ now, currency }: { now: DrawerRules; currency: string }) {
  const {
    isRequired,
    printsSlips,
    witnessFromMinor,
    goesOnAlone = false,
    cashOutUpToMinor = usualCashOutMinor,
  } = now
  const witnessFrom = witnessFromMinor === null ? '' : amountText(witnessFromMinor, currency)
  const cashOutUpTo = amountText(cashOutUpToMinor, currency)
  const { draft, seen, isDirty, set, forget } = useDraft('drawers', {
    isRequired,
    printsSlips,
    goesOnAlone,
    witnessFrom,
    cashOutUpTo,
  })
  // An unset rule stays unset until the user changes it, because older tills do not support it.
  const rulesOf = ({
    witnessFrom: typed,
    cashOutUpTo: upTo,
    goesOnAlone: alone,
    ...boxes
  }: typeof draft): DrawerRules => ({
    ...boxes,
    witnessFromMinor: typedMinor(typed.trim(), currency) ?? null,
    cashOutUpToMinor: upTo === cashOutUpTo ? now.cashOutUpToMinor : typedMinor(upTo.trim(), currency),
    goesOnAlone: alone === goesOnAlone ? now.goesOnAlone : alone,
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
      findProblems={() => ({
        ...(isUnreadable && { witnessFrom: drawerText.counting.noAmount }),
        ...(typedMinor(draft.cashOutUpTo.trim(), currency) === undefined && {
          cashOutUpTo: drawerText.counting.noAmount,
        }),
      })}
      onSave={save.run}
    >
      {problems => (
        <>
          <div>
            {(['isRequired', 'printsSlips', 'goesOnAlone'] as const).map(name => (
              <CheckBox
                key={name}
                label={text[name]}
                checked={draft[name]}
                onChecked={is => set({ [name]: is })}
              />
            ))}
          </div>
          <MoneyField
            name="cashOutUpTo"
            label={text.cashOutUpTo}
            currency={currency}
            value={draft.cashOutUpTo}
            error={problems.cashOutUpTo}
            onValue={typed => set({ cashOutUpTo: typed })}
          />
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
