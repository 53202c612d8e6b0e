import { useRef } from 'react'
import { isEarly } from '#shared/base/clock-time'
import { isTimeAlone, onEveningOf, onNightOfDay } from '#shared/base/evenings'
import { instantAt, localAt } from '#shared/base/local-time'
import { withClockTime } from '#shared/base/typed-time'
import { fullMoment } from './dates'
import type { TextFieldProps } from './field'
import { commonText } from './text'
import { TypedDay } from './typed-day'
import { questionAbout, readTyped } from './typed-moment'

interface DateTimeFieldProps extends TextFieldProps {
  timeZone: string
  /** A time that is typed into the empty field is on the day of this value. */
  near?: string
  /** A day that is typed without a time gets that of `near`, whatever the field had. */
  keepsNearTime?: boolean
  /** A time that is typed alone is on the evening of `near`, whatever the field had. */
  keepsNearDay?: boolean
  /** Decides anew about a time that was typed without a day. */
  placeTime?: ((read: string, typed: string, before: string) => string) | undefined
  /** A time alone is passed on as typed, because its day is not known yet. */
  waitsForDay?: boolean
  /** A day that is typed without a time counts to its end. */
  isEnd?: boolean
  /** The start of a performance: it needs a time, and an early one that is still to come is pointed out. */
  isStart?: boolean
}

/**
 * A date and time on the venue's clock (`2026-11-20T19:30`); `instantAt` reads the value. Unreadable text is passed on
 * as typed, and `momentProblem` reports it.
 */
export function DateTimeField({
  timeZone,
  near = '',
  keepsNearTime = false,
  keepsNearDay = false,
  placeTime,
  waitsForDay = false,
  isEnd = false,
  isStart = false,
  ...field
}: DateTimeFieldProps) {
  const { value, hint, error } = field
  const instant = instantAt(value, timeZone)
  // The answer to a question may be a time alone, and then belongs to the day that the field had.
  const lastRead = useRef('')
  const now = () => localAt(Date.now(), timeZone)
  const question =
    instant === undefined
      ? questionAbout(value, now(), isStart)
      : isStart && instant > Date.now() && isEarly(value.slice(11)) && commonText.soEarly(value.slice(11))
  return (
    <TypedDay
      {...field}
      placeholder={commonText.dayAndTime}
      // As it was typed, also if the clocks skip that time.
      written={instant === undefined ? value : fullMoment(`${value}Z`, 'UTC')}
      read={(typed, before) => {
        if (before === '' || instantAt(before, timeZone) !== undefined) lastRead.current = before
        if (!isStart && commonText.nowWords.includes(typed.trim().toLowerCase())) return now()
        if (waitsForDay && isTimeAlone(typed)) return withClockTime(typed, true)
        const last = keepsNearDay && isTimeAlone(typed) ? near : lastRead.current || near
        const usualTime = keepsNearTime ? near.slice(10) : isEnd && last ? 'T23:59' : last.slice(10)
        const known = last.slice(0, 10) + usualTime
        const text = withClockTime(typed, known !== '')
        // A day from the calendar stands in the field too, until its time is added.
        if (questionAbout(text, now(), isStart && known === '')) return text
        const read = readTyped(text, now(), known || (isEnd ? `${now().slice(0, 10)}T23:59` : ''))
        if (read && placeTime && isTimeAlone(typed)) return placeTime(read, typed, last)
        if (read && keepsNearDay && isTimeAlone(typed)) return onEveningOf(near, read)
        return read && keepsNearTime && questionAbout(text, now(), true) ? onNightOfDay(read) : read
      }}
      day={instant === undefined ? '' : value.slice(0, 10)}
      error={error && instant === undefined ? question || error : error}
      hint={
        question ? (
          <span className="text-warn">{question}</span>
        ) : (
          (hint ?? commonText.clockOf(zoneName(timeZone)))
        )
      }
    />
  )
}

/** `Europe/Dublin` as `Dublin`. */
export function zoneName(timeZone: string): string {
  return timeZone.slice(timeZone.lastIndexOf('/') + 1).replaceAll('_', ' ')
}
