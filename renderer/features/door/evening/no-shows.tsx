import { Link } from 'wouter'
import type { NoShow } from '#shared/door/contract'
import { terminal } from '../../../transport'
import { FailureCallout } from '../../../ui/failure-callout'
import { orderPath } from '../../../ui/paths'
import { type DataTableColumn, Table } from '../../../ui/table'
import { useRead } from '../../../ui/use-latest'
import { useNow } from '../../../ui/use-now'
import { seatWords, text } from '../words'

const words = text.noShows
/** Each refresh reads all of the performance's orders, so poll instead of updating on every scan. */
const readEveryMs = 15_000
const rowsShown = 1_000

const columns: DataTableColumn<NoShow>[] = [
  {
    id: 'name',
    title: words.name,
    cell: ({ orderId, name, number, phone }) => (
      <>
        <Link href={orderPath(orderId)} className="text-accent underline">
          {name ?? number}
        </Link>
        <p className="select-text text-ink-soft text-meta">{phone}</p>
      </>
    ),
  },
  {
    id: 'seats',
    title: words.seats,
    className: 'whitespace-pre-line',
    cell: ({ seats }) => [...new Set(seats.map(seatWords))].join('\n'),
  },
  {
    id: 'missing',
    title: words.missing,
    align: 'end',
    cell: ({ seats, tickets }) => words.some(seats.length, tickets),
  },
]

/** Customers who have paid but not arrived, sorted by name. */
export function NoShows({ eventId }: { eventId: string }) {
  const { answer, state } = useRead(
    () => terminal.entries.noShows({ eventId }),
    `${eventId} ${useNow(readEveryMs)}`,
  )
  const parties = answer?.parties ?? []
  return (
    <>
      <FailureCallout state={state} />
      <Table
        caption={text.name}
        columns={columns}
        rows={parties.slice(0, rowsShown)}
        rowKey={({ orderId }) => orderId}
        empty={answer && words.none}
      />
      {parties.length > rowsShown && (
        <p className="px-4 py-2 text-ink-soft">{words.more(parties.length - rowsShown)}</p>
      )}
    </>
  )
}
