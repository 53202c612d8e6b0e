import type { ReactNode } from 'react'
import { Select } from '../../../ui/select'
import { named } from '../../../ui/text'
import { reportsText } from '../../../ui/text/later'
import type { ReportSelection } from '../rules/asked'
import { chosenIn } from '../rules/choices'
import type { NamedPeriod } from '../rules/days'
import { ChoiceField } from './choice-field'
import { CurrencyField } from './currency-field'
import { Narrowed } from './narrowed'
import { PeriodField } from './period-field'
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
      {children}
    </fieldset>
  )
}
