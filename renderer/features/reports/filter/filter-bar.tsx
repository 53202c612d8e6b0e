import { X } from 'lucide-react'
import type { ReactNode } from 'react'
import { terminal } from '../../../transport'
import { Select } from '../../../ui/select'
import { named } from '../../../ui/text'
import { reportsText } from '../../../ui/text/later'
import { useRead } from '../../../ui/use-latest'
import type { ReportSelection } from '../rules/asked'
import { chosenIn } from '../rules/choices'
import type { NamedPeriod } from '../rules/days'
import { narrowedTo } from '../rules/narrowed'
import { useVenueMoment } from '../use-venue'
import { ChoiceField, ProductionField } from './choice-field'
import { CurrencyField } from './currency-field'
import { PeriodField } from './period-field'
import { useChoices } from './use-choices'

interface AskingProps {
  asked: ReportSelection
  onAsk(asked: ReportSelection): void
}

interface FilterBarProps extends AskingProps {
  /** The default period; `none` if the report does not depend on one. */
  usual: NamedPeriod | 'none'
  /** The page's currency. */
  currency: string | undefined
  /** The page has no production filter. */
  isOfVenue?: boolean | undefined
  choosesTicket?: boolean | undefined
  children?: ReactNode
}

const text = reportsText.filter
const all = ''

/** Selects the page's days, production, date and currency. Every selection is stored in the URL. */
export function FilterBar(props: FilterBarProps) {
  const { asked, onAsk, usual, currency, isOfVenue, choosesTicket, children } = props
  const { day: today } = useVenueMoment()
  const choices = useChoices()
  const { types, currencies } = choices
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
          productionId={production?.productionId}
          onProduction={productionId => onAsk({ ...anew, ...(productionId && { productionId }) })}
        />
      )}
      {production && production.dates.length > 1 && (
        <ChoiceField
          isShort
          label={text.date}
          none={text.allDates(production.dates.length)}
          choices={production.dates.map(({ eventId, when }) => ({ id: eventId, name: when, label: when }))}
          id={asked.eventId}
          onId={eventId =>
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
      {choosesTicket && <TicketField asked={asked} onAsk={onAsk} />}
      {children}
    </fieldset>
  )
}

/** Shows the filters that were set by clicking a row in another report, and lets the user clear them. */
function Narrowed({ asked, onAsk }: AskingProps) {
  const { seller: _seller, terminalId: _till, method: _method, priceKey: _price, ...others } = asked
  const { weekday: _weekday, hour: _hour, extra: _extra, ...ofRun } = others
  const { zone: _zone, priceName: _name, playsOn: _day, seat: _seat, ...wider } = ofRun
  const chips = narrowedTo(asked)
  if (chips.length === 0) return null
  return (
    <button
      type="button"
      title={text.narrowed.clear}
      onClick={() => onAsk(wider)}
      className="inline-flex h-8 items-center gap-1.5 rounded-control bg-accent-soft px-3 text-accent text-label hover:bg-hover"
    >
      <span className="sr-only">{text.narrowed.clear}: </span>
      {chips.join(', ')}
      <X size={14} aria-hidden />
    </button>
  )
}

/** Selects one of the upcoming events' ticket types by name. */
function TicketField({ asked, onAsk }: AskingProps) {
  const { ticket = all, ...anyTicket } = asked
  const { answer } = useRead(() => terminal.events.lists())
  const inUse = answer?.ticketTypes.filter(({ events }) => events > 0).map(({ name }) => name) ?? []
  // A link can specify a ticket type that is no longer on sale for any event.
  const names = [...new Set([all, ...inUse, ticket])]
  return (
    <div className="w-44">
      <Select
        label={text.ticket}
        labelShown={false}
        value={ticket}
        options={names.map(name => ({ value: name, label: name === all ? text.allTickets : named(name) }))}
        onValue={name => onAsk(name === all ? anyTicket : { ...asked, ticket: name })}
      />
    </div>
  )
}
