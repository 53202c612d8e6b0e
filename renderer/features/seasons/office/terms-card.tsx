import type { Package } from '#shared/seasons/package'
import { useEvents } from '../../../stores/events'
import { useTimeZone } from '../../../stores/terminal'
import { Card } from '../../../ui/card'
import { seasonsText } from '../../../ui/text/later'
import { Prices } from '../sale/prices'
import { dateName } from '../words'

/** A package's dates and prices. */
export function TermsCard({ pack }: { pack: Package }) {
  const timeZone = useTimeZone()
  const byId = useEvents(state => state.byId)
  const dates = pack.eventIds
    .flatMap(eventId => byId.get(eventId) ?? [])
    .sort((a, b) => Date.parse(a.start) - Date.parse(b.start))
  return (
    <Card title={seasonsText.subscribers.terms} className="shrink-0">
      <div className="grid grid-cols-2 items-start gap-8 p-4">
        <ul className="wrap-anywhere">
          {dates.map(date => (
            <li key={date.eventId}>
              {dateName(date, timeZone)}
              {date.status === 'cancelled' && ` · ${seasonsText.packages.cancelled}`}
            </li>
          ))}
        </ul>
        <Prices pack={pack} />
      </div>
    </Card>
  )
}
