import { Link } from 'wouter'
import type { EventSummary } from '#shared/events/contract'
import { sum } from '#shared/orders/worth'
import type { EnteredManualTicket } from '#shared/packs/contract'
import { Card } from '../../ui/card'
import { Tag } from '../../ui/chip'
import { FailureCallout } from '../../ui/failure-callout'
import { orderPath } from '../../ui/paths'
import { type DataTableColumn, Table } from '../../ui/table'
import { formatMoney, named } from '../../ui/text'
import { laterText } from '../../ui/text/later'
import { ManualTicketForm } from './manual-ticket-form'
import { useManualTickets } from './use-pack'

const text = laterText.packsText.blanks
const tones = {
  seated: 'ok',
  'other-date': 'ok',
  clash: 'warn',
  due: 'warn',
  back: 'neutral',
  void: 'neutral',
} as const

const link = ({ orderId, number }: Pick<EnteredManualTicket, 'orderId' | 'number'>) => (
  <Link href={orderPath(orderId)} className="whitespace-nowrap text-accent underline">
    {number}
  </Link>
)

const columnsIn = (currency: string): DataTableColumn<EnteredManualTicket>[] => [
  { id: 'blank', title: text.blank, cell: ticket => ticket.blank },
  {
    id: 'place',
    title: text.seat,
    cell: ({ areaName, placeLabel, state, takenBy }) => (
      <>
        {[...new Set([areaName, placeLabel])].map(part => named(part)).join(', ')}{' '}
        <Tag tone={tones[state]}>{text.states[state]}</Tag> {takenBy && state === 'clash' && link(takenBy)}
      </>
    ),
  },
  { id: 'order', title: text.order, cell: link },
  { id: 'method', title: text.paid, cell: ticket => text.methods[ticket.method] },
  { id: 'price', title: text.price, align: 'end', cell: ticket => formatMoney(ticket.totalMinor, currency) },
]

/** The form for manual tickets, above the list of those already entered. Double sales are listed first. */
export function ManualTicketsCard({ event }: { event: Pick<EventSummary, 'eventId' | 'currency'> }) {
  const { value, failure } = useManualTickets(event.eventId)
  const rows =
    value?.blanks.toSorted((one, other) => Number(other.state === 'clash') - Number(one.state === 'clash')) ??
    []
  const paid = rows.flatMap(({ state, totalMinor }) => (state === 'void' ? [] : totalMinor))
  return (
    <Card
      title={text.title}
      className="min-h-0 overflow-hidden"
      aside={paid.length > 0 && text.sum(paid.length, formatMoney(sum(paid), event.currency))}
    >
      <ManualTicketForm event={event} entered={rows} />
      {failure !== undefined && <FailureCallout state={{ status: 'failed', failure }} />}
      <Table
        caption={laterText.packsText.windows.blanks}
        columns={columnsIn(event.currency)}
        rows={rows}
        rowKey={ticket => ticket.orderId}
        empty={value && text.none}
      />
    </Card>
  )
}
