import type { OrderView } from '#shared/orders/find-orders'
import { placesInWords } from '../../../sale/rules/row-seats'
import { useTimeZone } from '../../../stores/terminal'
import { Callout } from '../../../ui/banner'
import { shortDay, timeOfDay } from '../../../ui/dates'
import { laterText } from '../../../ui/text/later'

const timesAtMost = 4

/** Warns the cashier, before any refund, that these customers have already been admitted. */
export function UsedCallout({ used = [], order }: Pick<OrderView, 'used' | 'order'>) {
  const timeZone = useTimeZone()
  const scannedBefore =
    order.elsewhere?.tickets.filter(ticket => ticket.wasScanned && !ticket.isCancelled).length ?? 0
  if (used.length === 0) return null
  const when = ({ at }: { at: string }) => `${shortDay(at, timeZone)} ${timeOfDay(at, timeZone)}`
  const times = [...new Set(used.map(when))]
  return (
    <Callout tone="warn" title={laterText.doorText.usedTickets(used.length)}>
      {times.slice(0, timesAtMost).map(time => {
        const labels = used.filter(entry => when(entry) === time).map(entry => entry.placeLabel)
        return <p key={time}>{`${placesInWords(labels, labels.length)}: ${time}`}</p>
      })}
      {times.length > timesAtMost && '…'}
      {scannedBefore > 0 && <p>{laterText.doorText.scannedBefore(scannedBefore)}</p>}
    </Callout>
  )
}
