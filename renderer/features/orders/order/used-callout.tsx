import type { OrderView } from '#shared/orders/find-orders'
import { useTimeZone } from '../../../stores/terminal'
import { Callout } from '../../../ui/banner'
import { shortDay, timeOfDay } from '../../../ui/dates'
import { named } from '../../../ui/text'
import { laterText } from '../../../ui/text/later'

const namedAtMost = 6

/** Tells a cashier, before she pays anything back, that these guests have come in. */
export function UsedCallout({ used = [] }: Pick<OrderView, 'used'>) {
  const timeZone = useTimeZone()
  if (used.length === 0) return null
  const first = used
    .slice(0, namedAtMost)
    .map(({ placeLabel, at }) => `${named(placeLabel)}: ${shortDay(at, timeZone)} ${timeOfDay(at, timeZone)}`)
  return (
    <Callout tone="warn" title={laterText.doorText.usedTickets(used.length)}>
      {[...first, ...(used.length > namedAtMost ? ['…'] : [])].join(' · ')}
    </Callout>
  )
}
