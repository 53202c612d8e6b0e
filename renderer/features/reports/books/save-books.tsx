import { Download } from 'lucide-react'
import { useState } from 'react'
import { languageFor } from '#shared/base/house-languages'
import type { ChartOfAccounts } from '#shared/reports/accounts'
import { bookFiles, type Layout, layouts, reportOf } from '#shared/reports/book-files'
import { useTerminal } from '../../../stores/terminal'
import { terminal } from '../../../transport'
import { Button } from '../../../ui/button'
import { saveFile } from '../../../ui/documents'
import { FailureCallout } from '../../../ui/failure-callout'
import { Select } from '../../../ui/select'
import { catalogueOf } from '../../../ui/text/language'
import { accountsText as text } from '../../../ui/text/later'
import { useAction } from '../../../ui/use-action'
import { usePageKeys } from '../../../ui/use-page-keys'
import { rowsOf } from '../use-reports'
import type { Books } from './books-frame'
import { asOneFile } from './one-file'

const storageName = 'ticketcd.booksLayout'
const options = layouts.map(value => ({ value, label: text.layouts[value] }))
const lastLayout = () => layouts.find(name => name === localStorage.getItem(storageName)) ?? 'journal'

/** Saves the period in the accountant's layout, which this till remembers. */
export function SaveBooks({
  books: { page, filter, isOld },
  chart,
}: {
  books: Books
  chart: ChartOfAccounts
}) {
  const language = useTerminal(({ welcome }) => languageFor('books', welcome?.languages))
  const [layout, setLayout] = useState<Layout>(lastLayout)
  const [fileCount, setFileCount] = useState(0)
  const isOff = isOld || rowsOf(page, 'journal').length === 0
  const save = useAction(async () => {
    if (!page || isOff) return
    const { currency } = page
    const [read] = await terminal.reports.read([
      { names: [reportOf(layout)], filter: { ...filter, currency } },
    ])
    const keeping = { chart, currency, books: await catalogueOf(language) }
    const made = bookFiles(layout, rowsOf(read, reportOf(layout)), keeping)
    setFileCount(made.files.length)
    const { content, name } = await asOneFile(made)
    saveFile(content, name)
  })
  usePageKeys({ 'Alt+S': () => void save.run() })
  const choose = (next: Layout) => {
    localStorage.setItem(storageName, next)
    setLayout(next)
    setFileCount(0)
  }
  return (
    <>
      <Select label={text.layout} labelShown={false} value={layout} options={options} onValue={choose} />
      <Button
        kind="primary"
        keys="Alt+S"
        icon={<Download size={15} aria-hidden />}
        disabled={isOff}
        busy={save.busy}
        onClick={() => void save.run()}
      >
        {text.save}
      </Button>
      <div className="w-full empty:hidden">
        {fileCount > 1 && <p role="status">{text.severalFiles(fileCount)}</p>}
        <FailureCallout state={save.state} />
      </div>
    </>
  )
}
