import type { EventInDetail, PromoterSales } from '#shared/promoters/contract'
import { Card } from '../../../ui/card'
import { Meter } from '../../../ui/meter'
import { Table } from '../../../ui/table'
import { count, formatMoney } from '../../../ui/text'
import { booksText, promoterText as text } from '../../../ui/text/later'

const { headings } = booksText

/** An event's total sales, alongside today's and yesterday's. */
export function SalesCard({ event }: EventInDetail) {
  const rows = [
    { title: headings.sold, figure: (sales: PromoterSales) => count(sales.tickets) },
    { title: headings.comps, figure: (sales: PromoterSales) => count(sales.comps) },
    { title: headings.kept, figure: (sales: PromoterSales) => formatMoney(sales.keptMinor, event.currency) },
  ]
  const periods = [
    [text.soFar, event.total],
    [text.today, event.onDay],
    [text.yesterday, event.dayBefore],
  ] as const
  return (
    <Card
      title={text.sales}
      aside={booksText.values[`date-${event.status}`] ?? text.left(event)}
      className="overflow-hidden"
    >
      <Table<(typeof rows)[number]>
        caption={text.byDay}
        rows={rows}
        rowKey={({ title }) => title}
        columns={[
          { id: 'what', title: '', cell: ({ title }) => title },
          ...periods.map(([title, sales]) => ({
            id: title,
            title,
            align: 'end' as const,
            cell: (row: (typeof rows)[number]) => row.figure(sales),
          })),
        ]}
      />
    </Card>
  )
}

/** The running total of places sold on each day before the performance, latest day first. */
export function PaceCard({ event, pace }: EventInDetail) {
  return (
    <Card title={booksText.reports.pace.sheet} className="max-h-96 overflow-hidden">
      <Table
        caption={booksText.reports.pace.about}
        rows={pace.toReversed()}
        rowKey={({ days }) => String(days)}
        empty={text.nothingSold}
        columns={[
          { id: 'days', title: headings.daysToGo, align: 'end', cell: ({ days }) => count(days) },
          { id: 'sold', title: headings.sold, align: 'end', cell: ({ sold }) => count(sold) },
          {
            id: 'share',
            title: '',
            className: 'w-full',
            cell: ({ sold }) => <Meter tone="accent" share={sold / Math.max(1, event.capacity)} />,
          },
        ]}
      />
    </Card>
  )
}
