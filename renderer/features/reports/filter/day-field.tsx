import { useState } from 'react'
import { classes } from '../../../ui/classes'
import { dayAndYear } from '../../../ui/dates'
import { floatingLook } from '../../../ui/floating-look'
import { reportsText } from '../../../ui/text/later'
import { TypedDay } from '../../../ui/typed-day'
import { readPastDay } from '../rules/past-day'
import { useHouseMoment } from '../use-house'

export interface DayFieldProps {
  label: string
  /** `2026-11-20` */
  day: string
  least?: string
  most?: string
  onDay(day: string): void
}

const text = reportsText.filter.refused
const written = (day: string) => dayAndYear(`${day}T12:00Z`, 'UTC')

/** A day up to today. An entry that it cannot take leaves the page as it is; on Enter or on leaving, it says why. */
export function DayField({ label, day, least = '', most, onDay }: DayFieldProps) {
  const { day: today } = useHouseMoment()
  const [refused, setRefused] = useState<{ why: string; on: string; isSaid?: true }>()
  if (refused && refused.on !== day) setRefused(undefined)
  const say = () => setRefused(refused && { ...refused, isSaid: true })
  function problemOf(next: string) {
    if (readPastDay(next, today) !== next) return text.noDay
    if (next > today) return text.toCome(written(next))
    if (most && next > most) return text.afterLast(written(next))
    return next < least ? text.beforeFirst(written(next)) : undefined
  }
  return (
    <div className="relative">
      <TypedDay
        label={label}
        labelShown={false}
        value={day}
        written={written(day)}
        read={typed => readPastDay(typed, today)}
        day={day}
        least={least}
        most={most ?? today}
        aria-invalid={refused?.isSaid}
        onValue={next => {
          const why = problemOf(next)
          setRefused(why ? { why, on: day } : undefined)
          if (!why) onDay(next)
        }}
        onKeyDown={({ key }) => key === 'Enter' && say()}
        onFocus={() => setRefused(undefined)}
        onBlur={say}
        className="figures w-38"
      />
      {refused?.isSaid && (
        <p
          role="alert"
          className={classes(floatingLook, 'pointer-events-none absolute top-9 z-10 w-80 px-3 py-2')}
        >
          <span className="block text-danger text-label">{refused.why}</span> {text.stillShown(written(day))}
        </p>
      )}
    </div>
  )
}
