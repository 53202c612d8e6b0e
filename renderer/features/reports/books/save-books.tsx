import { Download } from 'lucide-react'
import { useRef, useState } from 'react'
import { languageFor } from '#shared/base/venue-languages'
import type { ChartOfAccounts } from '#shared/reports/accounts'
import { type AccountingFileLayout, bookFiles, layouts, reportOf } from '#shared/reports/book-files'
import { useTerminal } from '../../../stores/terminal'
import { terminal } from '../../../transport'
import { Button } from '../../../ui/button'
import { ConfirmPrompt, confirmIfNeeded } from '../../../ui/confirm-prompt'
import { saveFile } from '../../../ui/documents'
import { FailureCallout } from '../../../ui/failure-callout'
import { Select } from '../../../ui/select'
import { catalogueOf } from '../../../ui/text/language'
import { accountsText as text } from '../../../ui/text/later'
import { useAction } from '../../../ui/use-action'
import { usePageKeys } from '../../../ui/use-page-keys'
import { firstDay } from '../rules/days'
import { rowsOf } from '../use-reports'
import { useUnsavedAccounts } from './accounts-form'
import type { AccountingData } from './books-frame'
import { closingIn } from './months-card'

const storageName = 'ticketcd.booksLayout'
const options = layouts.map(value => ({ value, label: text.layouts[value] }))
const lastLayout = () => layouts.find(name => name === localStorage.getItem(storageName)) ?? 'journal'

interface SaveProps {
  books: AccountingData
  chart: ChartOfAccounts
}

/** Exports the period in the accountant's file format. This till remembers the chosen format. */
export function SaveBooks(props: SaveProps) {
  const [layout, setLayout] = useState<AccountingFileLayout>(lastLayout)
  const choose = (next: AccountingFileLayout) => {
    localStorage.setItem(storageName, next)
    setLayout(next)
  }
  return (
    <>
      <Select label={text.layout} labelShown={false} value={layout} options={options} onValue={choose} />
      {/* The `key` gives each file its own button state, so that an export in progress does not block the next. */}
      <SaveFile key={JSON.stringify([layout, props.books.filter])} layout={layout} {...props} />
    </>
  )
}

function SaveFile({
  books: { page, filter, isOld },
  chart,
  layout,
}: SaveProps & { layout: AccountingFileLayout }) {
  const language = useTerminal(({ welcome }) => languageFor('books', welcome?.languages))
  const [fileCount, setFileCount] = useState(0)
  const isOff = page !== undefined && !isOld && rowsOf(page, 'journal').length === 0
  const save = useAction(async () => {
    const [read] = await terminal.reports.read([{ names: [reportOf(layout)], filter }])
    const rows = rowsOf(read, reportOf(layout))
    if (!read || rows.length === 0) return
    const keeping = { chart, currency: read.currency, books: await catalogueOf(language) }
    const made = bookFiles(layout, rows, keeping, filter.from === firstDay ? undefined : filter)
    setFileCount(made.files.length)
    const { content, name } = await asOneFile(made)
    saveFile(content, name)
  })
  const [unsaved] = useUnsavedAccounts()
  const notes = useRef<HTMLDivElement>(null)
  const saveOrAsk = () => {
    confirmIfNeeded(unsaved && text.form.notInFile, save.run)
    // The shortcut can be pressed far down the form, where the prompt would be out of view.
    if (unsaved) notes.current?.parentElement?.scrollIntoView({ block: 'center' })
  }
  usePageKeys({ 'Alt+S': saveOrAsk })
  return (
    <>
      <Button
        kind="primary"
        keys="Alt+S"
        icon={<Download size={15} aria-hidden />}
        disabled={isOff}
        busy={save.busy}
        onClick={saveOrAsk}
      >
        {text.save}
      </Button>
      <div ref={notes} className="w-full empty:hidden">
        <ConfirmPrompt answers={text.form.fileAnswers} only={text.form.notInFile} />
        {fileCount > 1 && <p role="status">{text.severalFiles(fileCount)}</p>}
        {fileCount > 0 && filter.until > closingIn(page).closedUntil && (
          <p role="status" className="text-warn">
            {text.months.notClosed}
          </p>
        )}
        <FailureCallout state={save.state} />
      </div>
    </>
  )
}

/** The export for the accountant: the file itself if there is only one, otherwise a ZIP archive. */
export async function asOneFile({ stem, files }: ReturnType<typeof bookFiles>) {
  const [first, second] = files
  if (first && !second) return { name: first.name, content: first.csv }
  const { strToU8, zipSync } = await import('fflate')
  const archive = zipSync(Object.fromEntries(files.map(({ name, csv }) => [name, strToU8(csv)])))
  return { name: `${stem}.zip` as const, content: new Uint8Array(archive) }
}
