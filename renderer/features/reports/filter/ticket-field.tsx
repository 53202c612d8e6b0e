import { terminal } from '../../../transport'
import { Select } from '../../../ui/select'
import { named } from '../../../ui/text'
import { reportsText } from '../../../ui/text/later'
import { useRead } from '../../../ui/use-latest'
import type { ReportSelection } from '../rules/asked'

const text = reportsText.filter
const all = ''

/** Selects one of the upcoming events' ticket types by name. */
export function TicketField({
  asked,
  onAsk,
}: {
  asked: ReportSelection
  onAsk(asked: ReportSelection): void
}) {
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
