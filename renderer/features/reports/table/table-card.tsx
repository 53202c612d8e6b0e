import type { ReactNode } from 'react'
import { Card } from '../../../ui/card'
import { classes } from '../../../ui/classes'
import { type DataTableColumn, Table, type TableProps } from '../../../ui/table'
import { FigureName } from '../figure-name'
import { moneyText } from '../rules/value-text'

/** A short table in a card. Shows only a message when there are no rows. */
export function TableCard<Row>({
  title,
  empty,
  ...table
}: Omit<TableProps<Row>, 'caption'> & { title: string }) {
  return (
    <Card className="overflow-hidden print:block print:overflow-visible print:text-meta print:shadow-none">
      <h2 className="flex min-h-11 items-center border-line border-b px-4 text-panel print:break-after-avoid print:px-2">
        {title}
      </h2>
      {table.rows.length > 0 ? (
        <Table caption={title} {...table} />
      ) : (
        <p className="px-4 py-3 text-ink-soft">{empty}</p>
      )}
    </Card>
  )
}

/** A column of amounts. @param look the style for non-zero amounts */
export const moneyColumn = <Row,>(
  title: string,
  currency: string,
  minorOf: (row: Row) => number | undefined,
  look?: string,
): DataTableColumn<Row> => ({
  id: title,
  title: <FigureName name={title} />,
  align: 'end',
  className: 'whitespace-nowrap',
  cell(row) {
    const minor = minorOf(row)
    return minor === undefined ? (
      '–'
    ) : (
      <span className={minor === 0 ? undefined : look}>{moneyText(minor, currency)}</span>
    )
  },
})

/** A card with named amounts. */
export function SumsCard(props: {
  title: string
  sums: readonly (readonly [name: string, minor: number])[]
  currency: string
  /** The last amount is the sum of the others. */
  hasTotal?: boolean
  children?: ReactNode
}) {
  const { title, sums, currency, hasTotal, children } = props
  return (
    <Card title={title} className="overflow-hidden print:break-inside-avoid print:shadow-none">
      <dl className="grid gap-1.5 px-4 py-3">
        {sums.map(([name, minor]) => (
          <div
            key={name}
            className={classes(
              'flex justify-between gap-4',
              hasTotal && 'last:border-line last:border-t last:pt-1.5 last:font-semibold',
            )}
          >
            <dt>{name}</dt>
            <dd className="figures whitespace-nowrap">{moneyText(minor, currency)}</dd>
          </div>
        ))}
      </dl>
      {children}
    </Card>
  )
}
