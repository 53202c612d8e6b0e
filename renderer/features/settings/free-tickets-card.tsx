import { terminal } from '../../transport'
import { CheckBox } from '../../ui/check-box'
import { named } from '../../ui/text'
import { settingsText } from '../../ui/text/later'
import { useAction } from '../../ui/use-action'
import { useRead } from '../../ui/use-latest'
import { SettingsCard } from './parts/settings-card'
import { useDraft } from './parts/use-draft'
import type { SellingCardProps } from './parts/use-settings'

const text = settingsText.free

/** Sets the price types that are free to anyone eligible, and that cashiers can issue without a supervisor's PIN. */
export function FreeTicketsCard({ now, onSaved }: SellingCardProps) {
  const { draft, seen, isDirty, set, forget } = useDraft('free-tickets', { names: now.freeToAll })
  const save = useAction(async (before: string[], wanted: string[]) => {
    const step = { seen: { ...now, freeToAll: before }, wanted: { ...now, freeToAll: wanted } }
    onSaved(await terminal.settings.setSelling(step))
    forget()
  })
  const { answer: lists } = useRead(() => terminal.events.lists())
  const offered = lists?.priceTypes.map(({ name }) => name) ?? []
  const tick = (name: string, isFree: boolean) =>
    set({ names: isFree ? [...draft.names, name] : draft.names.filter(other => other !== name) })
  return (
    <SettingsCard
      title={text.title}
      isDirty={isDirty}
      state={save.state}
      findProblems={() => ({})}
      onSave={() => save.run(seen.names, draft.names)}
    >
      {() => (
        <fieldset className="col-span-2">
          <legend className="font-[550]">{text.names}</legend>
          <div className="flex flex-wrap gap-x-5">
            {offered.map(name => (
              <CheckBox
                key={name}
                label={named(name)}
                checked={draft.names.includes(name)}
                onChecked={isFree => tick(name, isFree)}
              />
            ))}
          </div>
          <p className="text-ink-soft text-meta">{text.hint}</p>
        </fieldset>
      )}
    </SettingsCard>
  )
}
