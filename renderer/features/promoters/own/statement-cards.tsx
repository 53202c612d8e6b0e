import { markOfPaper, sumOf } from '#shared/drawers/settlement'
import { orderStates } from '#shared/orders/order-states'
import type { EventInDetail, QuotaOrder } from '#shared/promoters/contract'
import { useTimeZone } from '../../../stores/terminal'
import { Card } from '../../../ui/card'
import { dayAndYear } from '../../../ui/dates'
import { Money } from '../../../ui/money'
import { type DataTableColumn, Table } from '../../../ui/table'
import { count, formatMoney, named } from '../../../ui/text'
import { booksText, promoterText as text } from '../../../ui/text/later'
import { Sums } from '../../reports/statement/sums'
import { placesText } from './parts'

const { headings, reports } = booksText
type PromoterPriceRow = EventInDetail['prices'][number]

/** An event's takings at each price, and the venue's settlements. */
export function StatementCard({ event: { eventId, currency }, prices, settlements }: EventInDetail) {
  const timeZone = useTimeZone()
  const money = (minor: number) => formatMoney(minor, currency)
  const amount = (id: string, title: string): DataTableColumn<PromoterPriceRow> => ({
    id,
    title,
    align: 'end',
    cell: row => <Money minor={Number(row[id])} currency={currency} />,
  })
  const netMinor = prices.reduce((sum, { net }) => sum + Number(net), 0)
  const settled = settlements.flatMap(({ lines }) => lines.filter(line => line.eventId === eventId))
  return (
    <Card title={text.statement} aside={`${headings.net} ${money(netMinor)}`} className="overflow-hidden">
      <Table<PromoterPriceRow>
        caption={reports.settlement.question}
        rows={prices}
        rowKey={row => String(prices.indexOf(row))}
        empty={text.nothingSold}
        columns={[
          {
            id: 'price',
            title: headings.price,
            cell: ({ ticket, price }) => `${named(String(ticket))} · ${named(String(price))}`,
          },
          { id: 'tickets', title: headings.tickets, align: 'end', cell: row => count(Number(row.tickets)) },
          amount('gross', headings.kept),
          amount('net', headings.net),
        ]}
      />
      <div className="grid gap-1 px-4 py-3">
        <p className="text-ink-faint text-meta">{reports.settlement.about}</p>
        {settlements.map((closed, n) => (
          <div key={closed.supplement} className="grid gap-2 pt-3">
            <h3 className="text-label">
              {text.settled(markOfPaper(closed), dayAndYear(closed.at, timeZone))}
            </h3>
            <Sums of={closed} before={settlements.slice(0, n)} />
          </div>
        ))}
        {settled.length > 0 && sumOf(settled, 'net') !== netMinor && (
          <p className="pt-2 text-warn">{text.changedSince}</p>
        )}
      </div>
    </Card>
  )
}

/** The promoter's own invoices for an event. */
export function OrdersCard({ event: { currency }, orders }: EventInDetail) {
  const timeZone = useTimeZone()
  if (orders.length === 0) return null
  const stateOf = ({ status, invoice }: QuotaOrder) =>
    status === 'sold'
      ? text.invoices.paid
      : orderStates[status].owes
        ? text.invoices.due(dayAndYear(invoice.dueAt, timeZone))
        : text.invoices.cancelled
  return (
    <Card title={text.invoices.title} className="overflow-hidden">
      <Table<QuotaOrder>
        caption={text.invoices.caption}
        rows={orders}
        rowKey={({ number }) => number}
        columns={[
          {
            id: 'number',
            title: text.invoices.number,
            cell: statement => statement.invoice.number,
            className: 'whitespace-nowrap',
          },
          { id: 'places', title: text.invoices.seats, cell: ({ places }) => placesText(places) },
          { id: 'state', title: text.invoices.state, cell: stateOf },
          {
            id: 'total',
            title: headings.amount,
            align: 'end',
            cell: ({ totalMinor }) => <Money minor={totalMinor} currency={currency} />,
          },
        ]}
      />
    </Card>
  )
}
