import { useState } from 'react'
import { dayAndYear } from '../../../ui/dates'
import { TypedDay } from '../../../ui/typed-day'
import { readTyped } from '../../../ui/typed-moment'

export interface DayFieldProps {
  label: string
  /** `2026-11-20` */
  day: string
  least?: string
  most?: string
  onDay(day: string): void
}

/** A date field. An unreadable or out-of-range day does not change the filter. */
export function DayField({ label, day, least = '', most = '9999', onDay }: DayFieldProps) {
  const [isBad, setBad] = useState(false)
  const read = (typed: string) => readTyped(typed, `${day}T00:00`, `${day}T00:00`)?.slice(0, 10)
  return (
    <TypedDay
      label={label}
      labelShown={false}
      value={day}
      written={dayAndYear(`${day}T12:00Z`, 'UTC')}
      read={read}
      day={day}
      least={least}
      most={most}
      aria-invalid={isBad || undefined}
      onValue={next => {
        const isDay = /^20\d\d-\d\d-\d\d$/.test(next) && next >= least && next <= most
        setBad(!isDay)
        if (isDay) onDay(next)
      }}
      onBlur={() => setBad(false)}
      className="figures w-38"
    />
  )
}
