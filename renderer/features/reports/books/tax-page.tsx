import { Download } from 'lucide-react'
import { csvFile } from '#shared/base/csv'
import { languageFor } from '#shared/base/venue-languages'
import { taxTable } from '#shared/reports/tax-table'
import { useTerminal } from '../../../stores/terminal'
import { Button } from '../../../ui/button'
import { saveFile } from '../../../ui/documents'
import { format } from '../../../ui/text'
import { catalogueOf } from '../../../ui/text/language'
import { booksText, accountsText as text } from '../../../ui/text/later'
import { usePageKeys } from '../../../ui/use-page-keys'
import { FigureName } from '../figure-name'
import { moneyText } from '../rules/value-text'
import { TableCard } from '../table/table-card'
import { rowsOf } from '../use-reports'
import { BooksFrame, useBooks } from './books-frame'

/** A period's tax, by rate. */
export function TaxPage() {
  const books = useBooks(['tax'])
  const language = useTerminal(({ welcome }) => languageFor('books', welcome?.languages))
  const { page, filter, isOld } = books
  const rows = rowsOf(page, 'tax')
  const isOff = isOld || rows.length === 0
  async function save() {
    if (!page || isOff) return
    const words = await catalogueOf(language)
    const table = taxTable(rows, words.exportText.tables, words.format, minor =>
      words.format.amountText(minor, page.currency),
    )
    const name = [
      words.exportText.bookings.columns.tax.toLowerCase(),
      filter.from,
      filter.until,
      page.currency,
    ]
    saveFile(csvFile(table, words.format), `${name.join('_')}.csv`)
  }
  usePageKeys({ 'Alt+S': save })
  const button = (
    <Button
      keys="Alt+S"
      icon={<Download size={15} aria-hidden />}
      disabled={isOff}
      onClick={() => void save()}
    >
      {text.save}
    </Button>
  )
  return (
    <BooksFrame books={books} tools={button}>
      {({ currency }) => {
        const [headings = [], ...lines] = taxTable(rows, booksText, format, minor =>
          moneyText(minor, currency),
        )
        return (
          <TableCard<string[]>
            title={booksText.reports.tax.sheet}
            columns={headings.map((title, at) => ({
              id: title,
              title: <FigureName name={title} />,
              align: at === 0 ? 'start' : 'end',
              cell: line => (line === lines.at(-1) ? <strong>{line[at]}</strong> : line[at]),
            }))}
            rows={lines}
            rowKey={([rate = '']) => rate}
            empty={text.none}
          />
        )
      }}
    </BooksFrame>
  )
}
