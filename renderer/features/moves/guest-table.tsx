import { Link } from 'wouter'
import type { MovedCustomers } from '#shared/moves/contract'
import { Button } from '../../ui/button'
import { Tag } from '../../ui/chip'
import { orderPath } from '../../ui/paths'
import { type DataTableColumn, Table } from '../../ui/table'
import { planText, stateWords } from '../../ui/text'
import { moveText } from '../../ui/text/later'
import { owedOf } from './new-tickets'
import { seatsText } from './words'

const text = moveText.guests
const titles = text.columns

/** The reseated customers, with their names, phone numbers, and old and new seats. */
export function GuestTable(props: {
  guests: readonly MovedCustomers[]
  onPrint(guests: MovedCustomers): void
}) {
  const columns: DataTableColumn<MovedCustomers>[] = [
    {
      id: 'name',
      title: titles.name,
      className: 'wrap-anywhere min-w-32',
      cell: ({ owner }) => (
        <bdi className={owner.name ? 'text-label' : 'text-ink-faint'}>{owner.name ?? moveText.noName}</bdi>
      ),
    },
    {
      id: 'phone',
      title: titles.phone,
      className: 'select-text whitespace-nowrap',
      cell: ({ owner }) => owner.phone,
    },
    {
      id: 'from',
      title: titles.from,
      className: 'w-[22%] whitespace-pre-line',
      cell: ({ tickets }) =>
        seatsText(
          tickets.map(({ from }) => from),
          { inLines: true },
        ),
    },
    {
      id: 'to',
      title: titles.to,
      className: 'w-[22%] whitespace-pre-line font-[550]',
      cell: ({ tickets }) =>
        seatsText(
          tickets.map(({ to }) => to),
          { inLines: true },
        ) + (tickets.some(one => one.isViewRestricted) ? `\n${planText.kinds['restricted-view']}` : ''),
    },
    {
      id: 'order',
      title: titles.order,
      className: 'whitespace-nowrap',
      cell: ({ owner }) => (
        <Link
          href={orderPath(owner.orderId)}
          className="text-accent underline print:text-ink print:no-underline"
        >
          {owner.number}
        </Link>
      ),
    },
    {
      id: 'tickets',
      title: titles.tickets,
      cell(guests) {
        const { status, number } = guests.owner
        if (status !== 'sold') return <Tag>{stateWords[status]}</Tag>
        if (owedOf(guests).length === 0) return <Tag tone="ok">{text.printed}</Tag>
        return (
          <Button
            size="small"
            className="print:hidden"
            aria-label={text.printFor(number)}
            onClick={() => props.onPrint(guests)}
          >
            {text.printOne}
          </Button>
        )
      },
    },
  ]
  return (
    <Table caption={text.title} columns={columns} rows={props.guests} rowKey={({ owner }) => owner.orderId} />
  )
}
