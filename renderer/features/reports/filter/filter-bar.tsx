import { type ReactNode, useRef } from 'react'
import { Select } from '../../../ui/select'
import { named } from '../../../ui/text'
import { reportsText } from '../../../ui/text/later'
import type { ReportSelection } from '../rules/asked'
import { chosenIn } from '../rules/choices'
import {
  type Days,
  daysOf,
  type NamedPeriod,
  namedPeriods,
  pastPeriods,
  type ReportPeriod,
} from '../rules/days'
import { daysText } from '../rules/period-text'
import { monthsText } from '../rules/value-text'
import { CurrencyField } from './currency-field'
import { DayField } from './day-field'
import { EventField } from './event-field'
import { Narrowed } from './narrowed'
import { ProductionField } from './production-field'
import type { ReportFilterChoices } from './use-choices'

export interface FilterBarProps {
  choices: ReportFilterChoices
  asked: ReportSelection
  onAsk(asked: ReportSelection): void
  /** The default period; `none` if the report does not depend on one. */
  usual: NamedPeriod | 'none'
  today: string
  /** The page's currency. */
  currency: string | undefined
  /** The page has no production filter. */
  isOfVenue?: boolean | undefined
  children?: ReactNode
}

const text = reportsText.filter
const all = ''

/** Selects the page's days, production, date and currency. Every selection is stored in the URL. */
export function FilterBar({
  asked,
  onAsk,
  usual,
  today,
  currency,
  choices,
  isOfVenue,
  children,
}: FilterBarProps) {
  const { productions, types, currencies } = choices
  const { production } = chosenIn(choices, asked)
  const { eventType: _type, ...anyType } = asked
  const { productionId: _production, eventId: _event, priceKey: _price, ...anyProduction } = anyType
  // Reset the currency and row mode, because a production has its own currency and is shown with a row for each date.
  const { currency: _currency, rows: _rows, ...anew } = anyProduction
  return (
    <fieldset className="flex min-h-8 max-w-full shrink-0 flex-wrap items-center gap-2 print:hidden">
      <legend className="sr-only">{text.label}</legend>
      {usual === 'none' ? (
        <span className="pr-2 text-ink-soft">{text.asItStands}</span>
      ) : (
        <PeriodField
          period={asked.period ?? usual}
          today={today}
          onPeriod={period => onAsk({ ...asked, period })}
        />
      )}
      {!isOfVenue && (
        <ProductionField
          label={text.production}
          none={text.allProductions}
          productions={productions}
          productionId={production?.productionId}
          onProduction={productionId => onAsk({ ...anew, ...(productionId && { productionId }) })}
        />
      )}
      {production && production.dates.length > 1 && (
        <EventField
          isShort
          label={text.date}
          none={text.allDates(production.dates.length)}
          events={production.dates}
          eventId={asked.eventId}
          onEvent={eventId =>
            onAsk({ ...anyProduction, productionId: production.productionId, ...(eventId && { eventId }) })
          }
        />
      )}
      {types.length > 1 && !production && !isOfVenue && (
        <div className="w-36">
          <Select
            label={text.type}
            labelShown={false}
            value={asked.eventType ?? all}
            options={[
              { value: all, label: text.allTypes },
              ...types.map(type => ({ value: type, label: named(type) })),
            ]}
            onValue={eventType => onAsk(eventType === all ? anyType : { ...asked, eventType })}
          />
        </div>
      )}
      <CurrencyField currency={currency ?? ''} currencies={currencies} />
      <Narrowed asked={asked} onAsk={onAsk} />
      {children}
    </fieldset>
  )
}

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
      {/* After midnight, "today" still means the previous evening's business day. */}
      {(period === 'today' || period === 'yesterday') && (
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
