import type { QueryAnswer } from '#shared/reports/contract'
import { Card } from '../../../ui/card'
import { Table } from '../../../ui/table'
import { adminText } from '../../../ui/text/later'

const text = adminText.salesQuery

/** A query's raw result rows: amounts in minor units, timestamps in UTC. */
export function AnswerTable({ answer: { columns, rows, more, revision } }: { answer: QueryAnswer }) {
  const numbered = rows.map((values, at) => ({ at, values }))
  return (
    <Card className="min-h-0 grow" title={text.rows(rows.length, more, revision)}>
      <Table
        caption={text.answer}
        columns={columns.map((title, at) => ({
          id: `${at}`,
          title,
          align: rows.every(row => row[at] === null || typeof row[at] === 'number') ? 'end' : 'start',
          cell: ({ values }: (typeof numbered)[number]) => values[at] ?? '–',
        }))}
        rows={numbered}
        rowKey={({ at }) => `${at}`}
        empty={text.none}
      />
    </Card>
  )
}
