import type { ProductionDate } from '#shared/events/productions'
import { formatMoney } from '../../../../ui/text'
import { eventsText, productionText } from '../../../../ui/text/later'
import { Tiles } from '../../../../ui/tiles'
import { groupedBy } from '../grouped'
import type { Takings } from './use-takings'

const text = productionText.page

const sum = (dates: readonly ProductionDate[], of: (date: ProductionDate) => number) =>
  dates.reduce((total, date) => total + of(date), 0)

/** A run's sales totals. Cancelled dates add no capacity, and each currency is totalled separately. */
export function SalesTiles({ dates, takings }: { dates: readonly ProductionDate[]; takings: Takings }) {
  const played = dates.filter(({ status }) => status !== 'cancelled')
  const coming = played.filter(({ start }) => Date.parse(start) > Date.now())
  const sold = sum(played, date => date.sold)
  const capacity = sum(played, date => date.capacity)
  const net = [...groupedBy(dates, date => date.currency)].map(([currency, own], _, all) => ({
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
