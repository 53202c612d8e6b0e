import type { OrderView } from '#shared/orders/find-orders'
import { useTimeZone } from '../../../stores/terminal'
import { Callout } from '../../../ui/banner'
import { performanceName } from '../../../ui/dates'
import { ordersText } from '../../../ui/text/later'

/** Warns the cashier, before a refund or exchange, that a ticket's performance is over. */
export function OverCallout({ over = [] }: Pick<OrderView, 'over'>) {
  const timeZone = useTimeZone()
  const [first] = over
  if (!first) return null
  const name = performanceName({ eventName: first.name, eventStart: first.start }, timeZone)
  return (
    <Callout
      tone="warn"
      title={over.length > 1 ? ordersText.areOver(over.length) : ordersText.isOver(name)}
    />
  )
}
