import { useMemo } from 'react'
import { Card } from '../../../ui/card'
import { count } from '../../../ui/text'
import { booksText, visitorsText as text } from '../../../ui/text/later'
import { Chart } from '../charts/chart'
import { chartOf } from '../charts/chart-data'
import { moneyText } from '../rules/value-text'
import { ListPage } from './list-page'
import { customerOf, useList } from './use-list'

const plan = { as: 'bars', by: ['name'], value: 'spent' } as const
const bars = 6

/** All customers who have paid for tickets, ranked by spend. */
export function BestCustomers() {
  const list = useList({ leastSpentMinor: 1 })
  const { rows, sums, told, today } = list
  const chart = useMemo(
    () =>
      chartOf({ name: 'customers', plan, rows: rows.slice(0, bars), until: today, told, hrefOf: customerOf }),
    [rows, today, told],
  )
  const notYet = sums.total - sums.once - sums.returned
  const figures =
    sums.total === 0
      ? []
      : [
          [booksText.headings.customers, count(sums.total)],
          [text.averageSpend, moneyText(Math.round(sums.spent / sums.total), told.currency)],
          [booksText.headings.cameOnce, count(sums.once)],
          [booksText.headings.cameAgain, count(sums.returned)],
        ]
  return (
    <ListPage list={list} chart={chart} {...booksText.reports.audience}>
      <div className="grid shrink-0 grid-cols-[2fr_3fr] gap-3">
        <Card className="justify-center p-4 print:shadow-none">
          <dl className="grid grid-cols-2 gap-x-3 gap-y-5">
            {figures.map(([name, value]) => (
              <div key={name}>
                <dt className="text-ink-soft text-meta">{name}</dt>
                <dd className="text-figure">{value}</dd>
              </div>
            ))}
          </dl>
          {notYet > 0 && <p className="mt-2 text-ink-soft text-meta">{text.noVisitYet(notYet)}</p>}
        </Card>
        <Card className="min-w-0 px-4 py-3 print:shadow-none">
          <h2 className="text-label">{booksText.headings.spent}</h2>
          {chart && <Chart data={chart} height={bars * 23} />}
        </Card>
      </div>
    </ListPage>
  )
}
