import { Dialog } from '@base-ui/react/dialog'
import { Menu } from '@base-ui/react/menu'
import {
  ChartColumn,
  Database,
  Download,
  FileText,
  type LucideIcon,
  Printer,
  Sheet,
  Table2,
} from 'lucide-react'
import { useState } from 'react'
import type { FileEnding } from '#shared/base/saved-files'
import { languageFor } from '#shared/base/venue-languages'
import type { ExportWords } from '#shared/languages/index'
import type { ReportPage } from '#shared/reports/contract'
import { parquetOf } from '#shared/reports/report-parquet'
import { type ExportableReport, exportedDay, sheetOf } from '#shared/reports/report-sheet'
import type { ReportName } from '#shared/reports/reports'
import { useTerminal } from '../../../stores/terminal'
import type { DesktopBridge } from '../../../transport/message-port'
import { dayAndYear, dayKey } from '../../../ui/dates'
import { saveFile } from '../../../ui/documents'
import { floatingLook } from '../../../ui/floating-look'
import { MenuPanel, menuItemLook } from '../../../ui/menu'
import { catalogueOf, language } from '../../../ui/text/language'
import { booksText, exportText, reportsText } from '../../../ui/text/later'
import { useAction } from '../../../ui/use-action'
import type { ChartLegendProps } from '../charts/chart'
import type { Points } from '../charts/chart-data'
import { useChoices } from '../filter/use-choices'
import { useOpenPage } from '../open-page'
import type { ReportSelection } from '../rules/asked'
import { marksIn } from '../rules/choices'
import type { Days } from '../rules/days'
import { narrowedTo, subjectOf } from '../rules/narrowed'
import type { ReportRow } from '../rules/table'
import type { ValueFormatContext } from '../rules/value-text'
import { useSorted } from '../table/use-sorted'
import { useAsked } from '../use-asked'
import { rowsOf, wholeOf } from '../use-reports'
import { csvOf } from './csv'
import { fileNameOf } from './file-name'
import { pictureOf } from './picture'

export interface ExportMenuProps {
  page: ReportPage
  name: ReportName
  /** The report that gives the page its name, if the page shows more than one. */
  pageName?: ReportName
  /** A description of what the report covers. */
  when: string
  /** Absent if the report shows the current state instead of a period. */
  days: Days | undefined
  event?: string | undefined
  chart?: Points | undefined
  /** The legend for a chart that compares two series. */
  legend?: ChartLegendProps | undefined
  told: ValueFormatContext
  /** Asks for the rows that the page lacks. Nothing can be exported until they have arrived. */
  readAll?: (() => void) | undefined
}

const text = reportsText.out
/** Waits for the menu to close, so that it is not printed. */
const menuClosed = () => new Promise(resolve => setTimeout(resolve, 100))
/** The page cannot repaint while its PDF is generated, so the notice must be painted first. */
const painted = () => new Promise(resolve => requestAnimationFrame(() => requestAnimationFrame(resolve)))

/** Exports the page's report as a table or an image, or prints it. */
export function ExportMenu(props: ExportMenuProps) {
  const { page, name, pageName = name, when, event, days, chart, legend, told, readAll } = props
  const { title } = useOpenPage().text
  const [asked] = useAsked()
  const choices = useChoices()
  const [isMaking, setMaking] = useState(false)
  const { revision, at } = page
  const readOn = dayKey(at, told.timeZone)
  const isPartial = wholeOf(page, name) !== undefined
  const { sorted: rows } = useSorted(name, rowsOf(page, name), told, isPartial)
  const venue = useTerminal(state => state.welcome?.venueName)
  const booksLanguage = useTerminal(state => languageFor('books', state.welcome?.languages))
  /** Tables use the venue's accounting language, regardless of the screen's language. */
  const report = async () => {
    const books = await catalogueOf(booksLanguage)
    const markOf = marksIn(name, choices)
    return {
      ...told,
      name,
      rows,
      isCancelled: (row: ReportRow) => markOf(row) === booksText.values['date-cancelled'],
      revision,
      at,
      books,
      when: booksLanguage === language ? when : subjectIn(books, asked, days, event),
    }
  }
  const about = [event, asked.eventType, ...narrowedTo(asked, exportText.filters.narrowed)]
    .filter(Boolean)
    .join(' ')
  /** A picture or a PDF is named after the page, and a table after its report. */
  const fileName = (ending: FileEnding) =>
    fileNameOf(
      { name: ending === 'png' || ending === 'pdf' ? pageName : name, event: about, days, readOn },
      ending,
    )
  const { state, run: save } = useAction(async (ending: FileEnding, content: BlobPart | Promise<BlobPart>) =>
    saveFile(await content, fileName(ending)),
  )
  const csv = async () => csvOf(name, rows, await report())
  const parquet = async () => parquetOf(await report())
  const picture = (data: Points) =>
    pictureOf(
      data,
      title,
      [data.figure, venue, when, data.cut, booksText.stamp(dayAndYear(at, told.timeZone))]
        .filter(Boolean)
        .join(' · '),
      legend,
    )
  const { ticketcd: desktop } = window
  const keepPage = async ({ pageAsPdf }: DesktopBridge) => {
    setMaking(true)
    await menuClosed()
    await painted()
    const pdf = await pageAsPdf().finally(() => setMaking(false))
    if (pdf) saveFile(pdf, fileName('pdf'))
  }
  const item = (Icon: LucideIcon, label: string, onPick: () => unknown) => (
    <Menu.Item className={menuItemLook} disabled={isPartial} onClick={() => void onPick()}>
      <Icon size={16} aria-hidden className="absolute left-2 text-ink-soft" />
      {label}
    </Menu.Item>
  )
  return (
    <>
      {isMaking && <MakingPdf />}
      {state.status === 'failed' && (
        <p role="alert" className="self-center text-danger text-meta print:hidden">
          {text.failed}
        </p>
      )}
      <Menu.Root onOpenChange={isOpen => isOpen && isPartial && readAll?.()}>
        <Menu.Trigger className="inline-flex h-8 items-center gap-1.5 rounded-control border border-line-strong bg-surface px-3 text-label transition-colors hover:bg-hover print:hidden">
          <Download size={15} aria-hidden />
          {text.label}
        </Menu.Trigger>
        <MenuPanel>
          {item(Sheet, text.workbook, () => save('xlsx', report().then(workbookOf)))}
          {item(Table2, text.table, () => save('csv', csv()))}
          {item(Database, text.parquet, () => save('parquet', parquet()))}
          {chart && item(ChartColumn, text.chart, () => save('png', picture(chart)))}
          {desktop && item(FileText, text.page, () => keepPage(desktop))}
          {item(Printer, desktop ? text.print : text.printOrKeep, () =>
            menuClosed().then(() => window.print()),
          )}
        </MenuPanel>
      </Menu.Root>
    </>
  )
}

/** Describes the report's filter in a language other than the screen's. */
function subjectIn(
  books: ExportWords,
  asked: ReportSelection,
  days: Days | undefined,
  event: string | undefined,
): string {
  const { filters } = books.exportText
  const period = days
    ? `${exportedDay(days.from, books)} – ${exportedDay(days.until, books)}`
    : filters.asItStands
  return subjectOf({ event, days: period }, asked, filters.narrowed)
}

/**
 * Covers the page while a PDF is generated. A long PDF blocks the window, and clicks made in the meantime must not take
 * effect afterwards.
 */
function MakingPdf() {
  return (
    <Dialog.Root open modal="trap-focus">
      <Dialog.Portal>
        <Dialog.Backdrop className="fixed inset-0 z-20 cursor-wait bg-veil print:hidden" />
        <Dialog.Popup
          data-own-keys
          className={`${floatingLook} -translate-x-1/2 fixed top-20 left-1/2 z-30 px-5 py-4 outline-none print:hidden`}
        >
          <Dialog.Title className="text-panel">{text.makingPdf}</Dialog.Title>
        </Dialog.Popup>
      </Dialog.Portal>
    </Dialog.Root>
  )
}

/** A report's table as an XLSX file. The writer library is loaded on demand. */
async function workbookOf(report: ExportableReport): Promise<Blob> {
  const { default: writeWorkbook } = await import('write-excel-file/universal')
  return writeWorkbook([sheetOf(report)]).toBlob()
}
