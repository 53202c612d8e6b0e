import { ChevronRight } from 'lucide-react'
import { Fragment, type ReactNode } from 'react'
import { besideStart, overStart } from '#shared/base/evenings'
import { instantAt } from '#shared/base/local-time'
import type { EventField } from '#shared/events/event-details'
import type { EventChoices } from '#shared/events/make-events'
import { useTimeZone } from '../../stores/terminal'
import { Card } from '../../ui/card'
import { CheckBox } from '../../ui/check-box'
import { CurrencySelect } from '../../ui/currency-select'
import { DateTimeField } from '../../ui/date-time-field'
import { timeOfDay } from '../../ui/dates'
import { TextField } from '../../ui/field'
import { SuggestField } from '../../ui/suggest-field'
import { eventsText, productionText } from '../../ui/text/later'
import { TextArea } from '../../ui/text-area'
import { useOpensAt } from '../../ui/use-opens-at'
import type { EventDraft } from './draft'
import { closesHint, doorsProblem, typedMinutes } from './field-kinds'
import type { EventProblems } from './problems'

const text = eventsText.details

const inSight: readonly EventField[] = ['name', 'type', 'start', 'doors', 'location']

type Details = EventDraft['details']

export interface SeveralDates {
  isSeveral: boolean
  onSeveral(isSeveral: boolean): void
}

export interface DetailsFieldsProps {
  details: Details
  choices: EventChoices
  problems: EventProblems
  /** True if any places are claimed. The currency then cannot be changed. */
  currencyFixed: boolean
  /** The event uses a seating plan, which determines its location. */
  hasPlan: boolean
  /** Shown beside the name. */
  hall?: ReactNode
  dates: SeveralDates | undefined
  onDetails(details: Details): void
}

/** The event's details and times. Rarely changed fields are in a collapsed section. */
export function DetailsFields(props: DetailsFieldsProps) {
  const { details, choices, problems, currencyFixed, hasPlan, hall, dates, onDetails } = props
  const timeZone = useTimeZone()
  const field = (name: keyof Details) => ({
    name,
    label: text[name],
    value: details[name],
    error: problems[name],
    onValue: (value: string) => onDetails({ ...details, [name]: value }),
  })
  const ofFirst = dates?.isSeveral ? productionText.ofFirst : undefined
  const startMs = instantAt(details.start, timeZone)
  const near = startMs === undefined ? '' : details.start
  const doorsMinutes = doorsProblem(details.doors) ? undefined : typedMinutes(details.doors)
  const doorsHint =
    startMs === undefined || doorsMinutes === undefined
      ? text.doorsHint
      : text.doorsAt(timeOfDay(startMs - doorsMinutes * 60_000, timeZone))
  // An opening time is independent of the event's start date and time.
  const opening = (name: 'salesFrom' | 'onlineFrom', hint: string) => (
    <DateTimeField {...field(name)} timeZone={timeZone} hint={details[name] === '' ? hint : undefined} />
  )
  const closing = (name: 'salesUntil' | 'onlineUntil' | 'end', hint: string) => (
    <DateTimeField
      {...field(name)}
      timeZone={timeZone}
      {...(near
        ? { near, placeTime: (read, typed) => besideStart(name, near, read, typed) }
        : { waitsForDay: dates !== undefined })}
      hint={details[name] === '' ? hint : ofFirst}
    />
  )
  const controls: Record<EventField, ReactNode> = {
    name: (
      <>
        <div className={hall ? 'col-span-2 narrow:col-span-1' : 'col-span-full'}>
          <TextField
            {...field('name')}
            autoComplete="off"
            dir="auto"
            autoFocus={dates && details.name === ''}
          />
        </div>
        {hall}
      </>
    ),
    type: <SuggestField {...field('type')} offers={choices.types} hint={text.typeHint} />,
    location: !hasPlan && (
      <SuggestField {...field('location')} offers={choices.locations} hint={text.locationHint} />
    ),
    start: (
      <DateTimeField
        {...field('start')}
        isStart
        placeTime={overStart}
        timeZone={timeZone}
        {...(dates?.isSeveral && { disabled: true, hint: productionText.firstStart })}
      />
    ),
    doors: <TextField {...field('doors')} inputMode="numeric" unit={text.minutesBefore} hint={doorsHint} />,
    presenter: <TextField {...field('presenter')} autoComplete="off" dir="auto" />,
    currency: (
      <div className="grid content-start gap-1">
        <CurrencySelect
          label={text.currency}
          value={details.currency}
          disabled={currencyFixed}
          onValue={currency => onDetails({ ...details, currency })}
        />
        {currencyFixed && <p className="text-ink-faint text-meta">{text.currencyFixed}</p>}
      </div>
    ),
    salesFrom: opening('salesFrom', text.salesFromHint),
    salesUntil: closing('salesUntil', closesHint([details])),
    onlineFrom: opening('onlineFrom', text.onlineFromHint),
    onlineUntil: closing('onlineUntil', text.onlineUntilHint),
    end: closing('end', text.endHint),
    description: (
      <div className="col-span-2">
        <TextArea {...field('description')} />
      </div>
    ),
  }
  const hidden = (Object.keys(controls) as EventField[]).filter(name => !inSight.includes(name))
  const more = useOpensAt(hidden.some(name => problems[name] !== undefined))
  const control = (name: EventField) => <Fragment key={name}>{controls[name]}</Fragment>
  return (
    <Card
      title={text.title}
      aside={
        dates && (
          <CheckBox label={productionText.several} checked={dates.isSeveral} onChecked={dates.onSeveral} />
        )
      }
    >
      <div className="grid grid-cols-[3fr_4fr_3fr] narrow:grid-cols-2 gap-3 p-4">{inSight.map(control)}</div>
      <details ref={more} className="group border-line border-t">
        <summary className="flex h-10 list-none items-center gap-1.5 px-4 text-ink-soft hover:text-ink">
          <ChevronRight size={14} aria-hidden className="transition-transform group-open:rotate-90" />
          {text.more}
        </summary>
        <div className="grid grid-cols-2 gap-x-3 gap-y-3 px-4 pb-4">{hidden.map(control)}</div>
      </details>
    </Card>
  )
}
