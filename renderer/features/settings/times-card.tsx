import type { SellingSettings } from '#shared/settings/contract'
import { terminal } from '../../transport'
import { NumberField, typedCount } from '../../ui/number-field'
import { problemsIn } from '../../ui/problems-in'
import { settingsText } from '../../ui/text/later'
import { hoursText, minutesText, typedHours, typedMinutes } from '../../ui/typed-numbers'
import { useAction } from '../../ui/use-action'
import type { FormProblems } from '../../ui/use-form'
import { SettingsCard } from './parts/settings-card'
import { useDraft } from './parts/use-draft'
import type { SellingCardProps } from './parts/use-settings'

const text = settingsText.times
const { problems: say } = settingsText
const aDay = { least: 1, most: 1_440 }
const upToADay = { least: 0, most: 1_440 }
const upToAMonth = { least: 0, most: 720 }

interface TimeLimitsDraft {
  hold: string
  extensions: string
  aside: string
  voidWithin: string
  correctWithin: string
}

const timesOf = (selling: SellingSettings): TimeLimitsDraft => ({
  hold: minutesText(selling.holdTtlMs),
  extensions: String(selling.maxExtensions),
  aside: minutesText(selling.asideTtlMs),
  voidWithin: minutesText(selling.voidWithinMs),
  correctWithin: hoursText(selling.correctWithinMs),
})

/** Applies `typed` to the settings. An invalid value leaves its setting unchanged. */
const withTimes = (selling: SellingSettings, typed: TimeLimitsDraft): SellingSettings => ({
  ...selling,
  holdTtlMs: typedMinutes(typed.hold, aDay) ?? selling.holdTtlMs,
  maxExtensions: typedCount(typed.extensions) ?? selling.maxExtensions,
  asideTtlMs: typedMinutes(typed.aside, aDay) ?? selling.asideTtlMs,
  voidWithinMs: typedMinutes(typed.voidWithin, upToADay) ?? selling.voidWithinMs,
  correctWithinMs: typedHours(typed.correctWithin, upToAMonth) ?? selling.correctWithinMs,
})

/** Sets how long a basket is held, and how long a sale can still be voided or corrected. */
export function TimesCard({ now, onSaved }: SellingCardProps) {
  const { draft, seen, isDirty, set, forget } = useDraft('times', timesOf(now))
  const save = useAction(async (before: SellingSettings, wanted: SellingSettings) => {
    onSaved(await terminal.settings.setSelling({ seen: before, wanted }))
    forget()
  })
  const field = (name: keyof TimeLimitsDraft, unit: string, problems: FormProblems) => ({
    name,
    unit,
    label: text[name],
    value: draft[name],
    error: problems[name],
    onValue: (value: string) => set({ [name]: value }),
  })
  return (
    <SettingsCard
      title={text.title}
      isDirty={isDirty}
      state={save.state}
      findProblems={() => problemsOf(draft)}
      onSave={() => save.run(withTimes(now, seen), withTimes(now, draft))}
    >
      {problems => (
        <>
          <NumberField {...field('hold', text.minutes, problems)} inputMode="decimal" />
          <NumberField {...field('extensions', text.times, problems)} />
          <NumberField {...field('aside', text.minutes, problems)} inputMode="decimal" />
          <NumberField {...field('voidWithin', text.minutes, problems)} inputMode="decimal" />
          <NumberField {...field('correctWithin', text.hours, problems)} inputMode="decimal" />
        </>
      )}
    </SettingsCard>
  )
}

function problemsOf({ hold, extensions, aside, voidWithin, correctWithin }: TimeLimitsDraft): FormProblems {
  const often = typedCount(extensions)
  return problemsIn({
    hold: typedMinutes(hold, aDay) === undefined && say.minutes,
    extensions: (often === undefined || often > 100) && say.times,
    aside: typedMinutes(aside, aDay) === undefined && say.minutes,
    voidWithin: typedMinutes(voidWithin, upToADay) === undefined && say.voidMinutes,
    correctWithin: typedHours(correctWithin, upToAMonth) === undefined && say.hours,
  })
}
