import { terminal } from '../../transport'
import { TextField } from '../../ui/field'
import { settingsText } from '../../ui/text/later'
import { useAction } from '../../ui/use-action'
import type { Problems } from '../../ui/use-form'
import { SettingsCard } from './parts/settings-card'
import { useDraft } from './parts/use-draft'
import type { SellingCardProps } from './parts/use-settings'

const text = settingsText.free
const longestName = 40

/** The names between the commas. */
const namesIn = (typed: string): string[] => [
  ...new Set(
    typed
      .split(',')
      .map(name => name.trim())
      .filter(Boolean),
  ),
]

/** Sets the price types that are free to everybody eligible, for which a cashier needs no supervisor's PIN. */
export function FreeTicketsCard({ now, onSaved }: SellingCardProps) {
  const { draft, seen, isDirty, set, forget } = useDraft('free-tickets', { names: now.freeToAll.join(', ') })
  const save = useAction(async (before: string[], wanted: string[]) => {
    const step = { seen: { ...now, freeToAll: before }, wanted: { ...now, freeToAll: wanted } }
    onSaved(await terminal.settings.setSelling(step))
    forget()
  })
  const findProblems = (): Problems =>
    namesIn(draft.names).some(name => name.length > longestName) ? { names: text.tooLong(longestName) } : {}
  return (
    <SettingsCard
      title={text.title}
      isDirty={isDirty}
      state={save.state}
      findProblems={findProblems}
      onSave={() => save.run(namesIn(seen.names), namesIn(draft.names))}
    >
      {problems => (
        <div className="col-span-2">
          <TextField
            name="names"
            label={text.names}
            hint={text.hint}
            maxLength={400}
            value={draft.names}
            error={problems.names}
            onValue={names => set({ names })}
          />
        </div>
      )}
    </SettingsCard>
  )
}
