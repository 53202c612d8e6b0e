import { instantAt, localAt } from '#shared/base/local-time'
import { withClockTime } from '#shared/base/typed-time'
import { dayAndYear, timeOfDay, weekday } from './dates'
import type { TextFieldProps } from './field'
import { commonText } from './text'
import { TypedDay } from './typed-day'
import { readTyped } from './typed-moment'

interface DateTimeFieldProps extends TextFieldProps {
  timeZone: string
  /** A time that is typed into the empty field is on the day of this value. */
  near?: string
  /** A day that is typed without a time counts to its end. */
  isEnd?: boolean
}

/**
 * A date and time on the venue's clock (`2026-11-20T19:30`); `instantAt` reads the value. Unreadable text is passed on
 * as typed, and `momentProblem` reports it.
 */
export function DateTimeField({ timeZone, near = '', isEnd = false, ...field }: DateTimeFieldProps) {
  const { value, hint } = field
  const instant = instantAt(value, timeZone)
  return (
    <TypedDay
      {...field}
      placeholder={commonText.dateExample}
      written={
        instant === undefined
          ? value
          : `${weekday(instant, timeZone)} ${dayAndYear(instant, timeZone)}, ${timeOfDay(instant, timeZone)}`
      }
      read={(typed, before) => {
        const known = instantAt(before, timeZone) === undefined ? near : before
        const now = localAt(Date.now(), timeZone)
        const usual = isEnd ? `${now.slice(0, 10)}T23:59` : ''
        return readTyped(withClockTime(typed, known !== ''), now, known || usual)
      }}
      day={instant === undefined ? '' : value.slice(0, 10)}
      hint={hint ?? commonText.clockOf(zoneName(timeZone))}
    />
  )
}

/** `Europe/Dublin` as `Dublin`. */
export function zoneName(timeZone: string): string {
  return timeZone.slice(timeZone.lastIndexOf('/') + 1).replaceAll('_', ' ')
}
