import { groupsOf } from '#shared/base/groups'
import { daysAfter, weekdayOf } from '#shared/events/date-pattern'
import { classes } from '../../../ui/classes'
import { needsYear, shortDay } from '../../../ui/dates'
import { format } from '../../../ui/text'
import { moveAmongButtons } from './arrow-keys'
import { weekdayNames, weekOrder } from './write-pattern'

/** A selectable date. `local` is in the venue's time zone. */
export interface GridDate {
  key: string
  local: string
  isChosen: boolean
  /** Why the date cannot be changed. */
  fixed?: string | undefined
  /** A warning about this date. */
  warning?: string | undefined
}

interface DateGridProps {
  label: string
  dates: readonly GridDate[]
  onChosen(keys: string[], isChosen: boolean): void
}

/** A calendar with a row for each week that has dates. Clicking a weekday's name selects or deselects all its dates. */
export function DateGrid({ label, dates, onChosen }: DateGridProps) {
  const weeks = groupsOf(dates, ({ local }) =>
    daysAfter(local.slice(0, 10), -weekOrder.indexOf(weekdayOf(local))),
  )
  const on = (day: number, among: readonly GridDate[]) =>
    among.filter(({ local }) => weekdayOf(local) === day)
  const open = dates.filter(date => !date.fixed)
  const toggle = (some: readonly GridDate[]) =>
    onChosen(
      some.map(({ key }) => key),
      !some.every(date => date.isChosen),
    )
  return (
    <fieldset onKeyDown={moveAmongButtons} className="grid min-w-0 grid-cols-7 gap-1">
      <legend className="sr-only">{label}</legend>
      {weekOrder.map(day => (
        <button
          key={day}
          type="button"
          tabIndex={-1}
          disabled={on(day, open).length === 0}
          onClick={() => toggle(on(day, open))}
          className="h-6 rounded-key font-[550] text-ink-soft text-meta enabled:hover:bg-hover"
        >
          {weekdayNames[day]}
        </button>
      ))}
      {[...weeks].flatMap(([first, ofWeek]) =>
        weekOrder.map(day => (
          <div key={`${first} ${day}`} className="grid content-start gap-0.5 border-line border-t pt-1">
            {on(day, ofWeek).map(date => (
              <DateButton
                key={date.key}
                date={date}
                isFirst={date === open[0]}
                onClick={() => toggle([date])}
              />
            ))}
          </div>
        )),
      )}
    </fieldset>
  )
}

function DateButton({ date, isFirst, onClick }: { date: GridDate; isFirst: boolean; onClick(): void }) {
  const { local, isChosen, fixed, warning } = date
  const [day, time] = [local.slice(0, 10), format.clock(local.slice(11))]
  const look = fixed
    ? 'border-line bg-sunken text-ink-soft'
    : !isChosen
      ? 'border-line-strong border-dashed text-ink-faint line-through hover:bg-hover'
      : warning
        ? 'border-warn-line bg-warn-soft text-warn'
        : 'border-transparent bg-accent-soft text-accent hover:border-accent-fill'
  return (
    <button
      type="button"
      aria-label={`${shortDay(day, 'UTC')} ${time}`}
      aria-pressed={isChosen}
      title={fixed ?? warning}
      disabled={fixed !== undefined}
      tabIndex={isFirst ? 0 : -1}
      onClick={onClick}
      className={classes(
        'figures flex min-h-6 flex-wrap items-center justify-center gap-x-1 rounded-key border text-meta',
        look,
      )}
    >
      <span>
        {format.date(day, 'UTC', {
          day: 'numeric',
          month: 'short',
          ...(needsYear(day) && { year: 'numeric' }),
        })}
      </span>
      <span className="font-[550]">{time}</span>
    </button>
  )
}

/** Returns `keys` with `some` added or removed. */
export const withKeys = (keys: readonly string[], some: readonly string[], isIn: boolean): string[] => [
  ...keys.filter(key => !some.includes(key)),
  ...(isIn ? some : []),
]
