import type { TicketLine } from '#shared/orders/order'
import { seasonTicketsIn, usualSeatOf } from '#shared/seasons/card'
import { Button } from '../../../ui/button'
import { named } from '../../../ui/text'
import { ordersText } from '../../../ui/text/later'
import { ticketKey } from '../rules/ticket-key'
import type { TicketSelection } from './use-choice'

/** If an order has tickets for several people, shows a button for each season ticket, which ticks all of its dates. */
export function SeasonChoices({ kept, choice }: { kept: readonly TicketLine[]; choice: TicketSelection }) {
  const tickets = seasonTicketsIn(kept).filter(dates => dates.length < kept.length)
  if (tickets.length === 0) return null
  function toggle(dates: readonly TicketLine[]) {
    const others = choice.tickets.filter(line => !dates.includes(line))
    const isChosen = dates.every(line => choice.tickets.includes(line))
    choice.setTickets(new Set([...others, ...(isChosen ? [] : dates)].map(ticketKey)))
    // The next Enter should go to the action.
    if (document.activeElement instanceof HTMLElement) document.activeElement.blur()
  }
  return (
    <div className="flex flex-wrap gap-1.5 px-4 py-2">
      {tickets.map(dates => (
        <Button key={dates[0].season?.holderId} size="small" onClick={() => toggle(dates)}>
          {ordersText.allDatesOf(named((usualSeatOf(dates) ?? dates[0]).placeLabel))}
        </Button>
      ))}
    </div>
  )
}
