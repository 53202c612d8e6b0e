import type { CardDeviceKind } from '#shared/domain/card-device'
import { newId } from '#shared/domain/ids'
import { useTerminal } from '../../../stores/terminal'
import { terminal } from '../../../transport'
import { Select } from '../../../ui/select'
import { settingsText } from '../../../ui/text/later'
import { useAction } from '../../../ui/use-action'
import { SettingsCard } from './settings-card'
import { useDraft } from './use-draft'

const text = settingsText.cardDevice
const kinds = (['manual', 'simulated'] as const).map(value => ({ value, label: text.kinds[value] }))

/** Chooses this till's card device. */
export function CardDeviceCard() {
  const now = useTerminal(state => state.welcome?.cardDevice ?? 'manual')
  const { draft, isDirty, set, forget } = useDraft<{ kind: CardDeviceKind }>({ kind: now })
  const save = useAction(async (kind: CardDeviceKind) => {
    await terminal.settings.setCardDevice({ operationId: newId(), kind })
    forget()
  })
  return (
    <SettingsCard
      title={text.title}
      ofTill
      isDirty={isDirty}
      state={save.state}
      findProblems={() => ({})}
      onSave={() => save.run(draft.kind)}
    >
      {() => (
        <>
          <Select label={text.kind} value={draft.kind} options={kinds} onValue={kind => set({ kind })} />
          <p className="self-end text-ink-soft text-meta">{text.hints[draft.kind]}</p>
        </>
      )}
    </SettingsCard>
  )
}
