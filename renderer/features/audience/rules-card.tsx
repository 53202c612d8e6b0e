import { useEffect, useState } from 'react'
import { audienceRules, type KioskRules, usualAudienceRules } from '#shared/audience/audience'
import { useTerminal } from '../../stores/terminal'
import { terminal } from '../../transport'
import { NumberField } from '../../ui/number-field'
import { settingsText } from '../../ui/text/later'
import { useAction } from '../../ui/use-action'
import { SettingsCard } from '../settings/parts/settings-card'
import { useDraft } from '../settings/parts/use-draft'

const text = settingsText.window
type KioskRuleName = keyof KioskRules

/** Each rule's display unit, and its size in stored units. */
const units = {
  placesAtMost: [text.places, 1],
  reservedAtMost: [text.places, 1],
  reserveForMs: [settingsText.times.minutes, 60_000],
  reserveLaterForMs: [text.hours, 3_600_000],
  sharePercent: ['%', 1],
  idleMs: [text.seconds, 1_000],
} as const satisfies Record<KioskRuleName, unknown>
const names = Object.keys(units) as KioskRuleName[]

const each = <T,>(make: (name: KioskRuleName, factor: number) => T) =>
  Object.fromEntries(names.map(name => [name, make(name, units[name][1])])) as Record<KioskRuleName, T>

const rulesOf = (typed: Record<KioskRuleName, string>): KioskRules =>
  each((name, factor) => (/^\d+$/.test(typed[name].trim()) ? Number(typed[name]) * factor : Number.NaN))

function problemsOf(rules: KioskRules) {
  const wrong = names.filter(name => !audienceRules.shape[name].safeParse(rules[name]).success)
  const say = each((name, factor) => {
    const { minValue, maxValue } = audienceRules.shape[name]
    return text.range(Number(minValue) / factor, Number(maxValue) / factor)
  })
  return Object.fromEntries(wrong.map(name => [name, say[name]]))
}

/** Sets what customers may hold and reserve at the kiosk. */
export function AudienceCard() {
  const [now, setNow] = useState(usualAudienceRules)
  const load = useAction(async () => setNow(await terminal.audienceDesk.rules()))
  const changedAt = useTerminal(state => state.status?.welcomeRevision)
  // biome-ignore lint/correctness/useExhaustiveDependencies: the revision says when to ask again
  useEffect(() => void load.run(), [load.run, changedAt])
  const { draft, seen, isDirty, set, forget } = useDraft(
    'audience',
    each((name, factor) => String(now[name] / factor)),
  )
  const save = useAction(async () => {
    await terminal.audienceDesk.setRules({ seen: rulesOf(seen), wanted: rulesOf(draft) })
    setNow(await terminal.audienceDesk.rules())
    forget()
  })
  return (
    <SettingsCard
      title={text.title}
      isDirty={isDirty}
      state={save.state.status === 'idle' && load.state.status === 'failed' ? load.state : save.state}
      findProblems={() => problemsOf(rulesOf(draft))}
      onSave={save.run}
    >
      {problems => (
        <>
          {names.map(name => (
            <NumberField
              key={name}
              name={name}
              label={text[name]}
              unit={units[name][0]}
              value={draft[name]}
              error={problems[name]}
              onValue={value => set({ [name]: value })}
            />
          ))}
          <p className="col-span-2 text-ink-soft text-meta">{text.hint}</p>
        </>
      )}
    </SettingsCard>
  )
}
