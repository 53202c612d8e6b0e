import { useRef } from 'react'
import { Select } from '../../../ui/select'
import { reportPeriodText as text } from '../../../ui/text/later'
import { type Days, daysOf, namedPeriods, pastPeriods, type ReportPeriod } from '../rules/days'
import { daysText } from '../rules/period-text'
import { monthsText } from '../rules/value-text'
import { DayField } from './day-field'

const own = 'own'
const keyOf = ({ from, until }: Days) => `${from}/${until}`

/** Selects a named period, a past month, quarter or year, or a custom date range. */
export function PeriodField(props: {
  period: ReportPeriod
  today: string
  onPeriod(period: ReportPeriod): void
}) {
  const { period, today, onPeriod } = props
  const isOwn = typeof period === 'object'
  const listed = new Map(pastPeriods(today).map(days => [keyOf(days), days]))
  function periodOf(value: string): ReportPeriod {
    // A custom range initially covers the days on screen, or just today if the period was "everything".
    if (value === own) return daysOf(period === 'everything' ? 'today' : period, today)
    return namedPeriods.find(name => name === value) ?? listed.get(value) ?? period
  }
  // Moving the first day past the last day moves the last day too. The last day is restored if `1 Dec` turns out to be
  // the start of `1 Dec 2025`.
  const pushed = useRef<{ chosen: string; until: string }>(undefined)
  function beginOn(from: string, shown: Days) {
    const chosen = pushed.current?.until === shown.until ? pushed.current.chosen : shown.until
    const until = from > chosen ? from : chosen
    pushed.current = { chosen, until }
    onPeriod({ from, until })
  }
  return (
    <>
      <div className="w-38">
        <Select<string>
          label={text.period}
          labelShown={false}
          value={!isOwn ? period : listed.has(keyOf(period)) ? keyOf(period) : own}
          options={[
            ...namedPeriods.map(name => ({ value: name, label: text.periods[name] })),
            ...[...listed].map(([value, days]) => ({ value, label: monthsText(days) })),
            { value: own, label: text.ownDays },
          ]}
          onValue={value => onPeriod(periodOf(value))}
        />
      </div>
      {/* After midnight, "today" still means the previous evening's business day. A season's dates are not obvious either. */}
      {(period === 'today' || period === 'yesterday' || period === 'season') && (
        <span className="whitespace-nowrap pr-1 text-ink-soft">{daysText(daysOf(period, today))}</span>
      )}
      {isOwn && (
        <>
          <DayField
            label={text.from}
            onFocus={() => (pushed.current = undefined)}
            day={period.from}
            onDay={from => beginOn(from, period)}
          />
          <span aria-hidden className="text-ink-faint">
            –
          </span>
          <DayField
            label={text.until}
            day={period.until}
            least={period.from}
            onDay={until => onPeriod({ ...period, until })}
          />
        </>
      )}
    </>
  )
}
