import { useRef, useState } from 'react'
import type { Production } from '#shared/events/productions'
import { useTimeZone } from '../../../../stores/terminal'
import { terminal } from '../../../../transport'
import { Callout } from '../../../../ui/banner'
import { DateTimeField } from '../../../../ui/date-time-field'
import { TextField } from '../../../../ui/field'
import { eventsText, productionText } from '../../../../ui/text/later'
import { useAction } from '../../../../ui/use-action'
import { SettingsCard } from '../../../settings/parts/settings-card'
import { useDraft } from '../../../settings/parts/use-draft'
import { closesHint } from '../../field-kinds'
import { whenOf } from '../overlap-question'
import { changedTimes, type TypedTimes, timesProblems, typedTimesOf } from './run-times'

const text = productionText.times
const { details } = eventsText
const namedAtMost = 5

/** Sets when the sale opens and closes, and when the doors open, for the whole run. */
export function TimesCard({ production, onChanged }: { production: Production; onChanged(): Promise<void> }) {
  const { productionId } = production
  const timeZone = useTimeZone()
  const dates = production.dates.filter(date => date.isOpen)
  const { draft, seen, isDirty, set, forget } = useDraft(
    `times ${productionId}`,
    typedTimesOf(dates, timeZone),
  )
  const [skipped, setSkipped] = useState<string[]>([])
  /** True if the times were rejected for every date. The fields then keep their values, to show how they were parsed. */
  const isRefused = useRef(false)
  const { state, run } = useAction(async () => {
    const times = changedTimes(seen, draft, timeZone)
    const { skipped } = await terminal.events.timeProduction({ productionId, times })
    setSkipped(skipped)
    isRefused.current = skipped.length >= dates.length
    await onChanged()
    if (!isRefused.current) forget()
  })
  const field = (name: keyof TypedTimes, ifEmpty: string) => ({
    name,
    value: draft[name] ?? '',
    hint: draft[name] === undefined ? text.differs : draft[name] === '' ? ifEmpty : '',
    onValue: (value: string) => set({ [name]: value }),
  })
  return (
    <SettingsCard
      {...{ isDirty, state }}
      title={text.title}
      aside={<p className="text-ink-soft">{productionText.performances(dates.length)}</p>}
      findProblems={() => timesProblems(draft, timeZone)}
      onSave={async () => (await run()) && !isRefused.current}
    >
      {problems => (
        <>
          {(['salesFrom', 'onlineFrom'] as const).map(name => (
            <div key={name} className="col-span-2">
              <DateTimeField
                {...field(name, details[`${name}Hint`])}
                label={details[name]}
                error={problems[name]}
                timeZone={timeZone}
              />
            </div>
          ))}
          <TextField
            {...field('closes', closesHint(dates))}
            label={details.salesUntil}
            unit={details.minutesBefore}
            error={problems.closes}
          />
          <TextField
            {...field('doors', details.doorsHint)}
            label={details.doors}
            unit={details.minutesBefore}
            error={problems.doors}
          />
          {skipped.length > 0 && (
            <div className="col-span-2">
              <Callout
                tone="warn"
                title={skipped.length < dates.length ? text.skipped(skipped.length) : text.noneTook}
              >
                {skipped
                  .slice(0, namedAtMost)
                  .map(start => whenOf({ start }, timeZone))
                  .join(' · ')}
                {skipped.length > namedAtMost && ' …'}
              </Callout>
            </div>
          )}
        </>
      )}
    </SettingsCard>
  )
}
