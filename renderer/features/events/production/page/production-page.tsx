import { useLocation, useParams } from 'wouter'
import { groupsOf } from '#shared/base/groups'
import { productionOf } from '#shared/events/production-of'
import type { Production, ProductionDate } from '#shared/events/productions'
import { useEvents } from '../../../../stores/events'
import { useTimeZone } from '../../../../stores/terminal'
import { terminal } from '../../../../transport'
import { Button } from '../../../../ui/button'
import { dayAndYear, venueNow } from '../../../../ui/dates'
import { FailureCallout } from '../../../../ui/failure-callout'
import { Page } from '../../../../ui/page'
import { decodedPart, productionReportPath } from '../../../../ui/paths'
import { formatMoney } from '../../../../ui/text'
import { eventsText, productionText } from '../../../../ui/text/later'
import { Tiles } from '../../../../ui/tiles'
import { useRead } from '../../../../ui/use-latest'
import { PictureCard } from '../../../branding/picture-card'
import { BackLink } from '../../../settings/parts/back-link'
import { ProductionChargesCard } from '../../../settings/parts/production-charges-card'
import { SavedTogether } from '../../../settings/parts/saved-together'
import { Namesakes, TakingOut } from './joining'
import { PricesCard } from './prices-card'
import { RunCard } from './run-card'
import { TimesCard } from './times-card'
import { type Takings, useTakings } from './use-takings'

const text = productionText.page

const sum = (dates: readonly ProductionDate[], of: (date: ProductionDate) => number) =>
  dates.reduce((total, date) => total + of(date), 0)

/** A run's sales totals. Cancelled dates add no capacity, and each currency is totalled separately. */
function SalesTiles({ dates, takings }: { dates: readonly ProductionDate[]; takings: Takings }) {
  const played = dates.filter(({ status }) => status !== 'cancelled')
  const coming = played.filter(({ start }) => Date.parse(start) > venueNow())
  const sold = sum(played, date => date.sold)
  const capacity = sum(played, date => date.capacity)
  const net = [...groupsOf(dates, date => date.currency)].map(([currency, own], _, all) => ({
    name: all.length > 1 ? `${text.withFees} (${currency})` : text.withFees,
    value: takings
      ? formatMoney(
          sum(own, date => takings.get(date.eventId) ?? 0),
          currency,
        )
      : text.adding,
  }))
  return (
    <Tiles
      tiles={[
        ...net,
        { name: text.sold, value: eventsText.sold(sold, capacity) },
        { name: text.coming, value: eventsText.sold(coming.length, played.length) },
      ]}
    />
  )
}

/** A production: its sales, dates, sale times and prices. */
export function ProductionPage() {
  const productionId = decodedPart(useParams<{ productionId: string }>().productionId)
  // Reload whenever the live list changes.
  const version = useEvents(({ byId }) =>
    [...byId.values()]
      .filter(event => productionOf(event) === productionId)
      .map(({ start, status, sold }) => start + status + sold)
      .join(),
  )
  const { answer, state, run } = useRead(
    () => terminal.events.production({ productionId }),
    productionId + version,
  )
  const production = answer?.productionId === productionId ? answer : undefined
  const timeZone = useTimeZone()
  const [, navigate] = useLocation()
  const [first, last] = [production?.dates[0], production?.dates.at(-1)]
  // The last night may be a gala, so new dates are copied from a date with the usual prices.
  const usual = production?.priceLists[0]?.eventIds.at(-1)
  const days = first && last ? [first, last].map(({ start }) => dayAndYear(start, timeZone)) : []
  return (
    <SavedTogether>
      <Page
        title={production?.name ?? productionText.card.title}
        intro={[...new Set(days)].join(' – ')}
        before={<BackLink href="/manage/events" label={eventsText.back} />}
        actions={
          last && (
            <>
              <Button onClick={() => navigate(productionReportPath(productionId))}>
                {productionText.page.report}
              </Button>
              <Button onClick={() => navigate(`/manage/events/dates/${usual ?? last.eventId}`)}>
                {productionText.addDates}
              </Button>
            </>
          )
        }
      >
        <FailureCallout state={state} />
        {production && <Cards key={productionId} production={production} onChanged={run} />}
      </Page>
    </SavedTogether>
  )
}

function Cards(props: { production: Production; onChanged(): Promise<void> }) {
  const { production } = props
  const currency = production.dates.at(-1)?.currency
  const takings = useTakings(production)
  return (
    <div className="-m-4 mt-0 grid min-h-0 grid-cols-1 content-start gap-3 overflow-y-auto px-4 pb-4">
      {production.namesakes.length > 0 && <Namesakes {...props} />}
      <SalesTiles dates={production.dates} takings={takings} />
      <div className="grid grid-cols-[minmax(0,2fr)_minmax(0,3fr)] narrow:grid-cols-1 items-start gap-3">
        <RunCard {...props} takings={takings} />
        <div className="grid grid-cols-1 gap-3">
          {production.dates.some(date => date.isOpen) && <TimesCard {...props} />}
          <PricesCard {...props} />
          <PictureCard productionId={production.productionId} />
          {currency && <ProductionChargesCard productionId={production.productionId} currency={currency} />}
        </div>
      </div>
      {production.dates.length > 1 && <TakingOut {...props} />}
    </div>
  )
}
