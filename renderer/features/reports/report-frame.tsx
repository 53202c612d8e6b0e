import type { ReactNode } from 'react'
import type { ReportPage } from '#shared/reports/contract'
import { Card } from '../../ui/card'
import { classes } from '../../ui/classes'
import { FailureCallout } from '../../ui/failure-callout'
import { ExportMenu, type ExportMenuProps } from './export/export-menu'
import { useOpenPage } from './open-page'
import { ReportHead, Stamp } from './report-head'
import { ReportTable, type ReportTableProps } from './table/report-table'
import { rowsOf, type useReports, wholeOf } from './use-reports'

/** The scrolling area beside the sidebar. It is a block in print, because Chromium overlaps rows after a page break. */
export const frameLook =
  'relative flex h-full min-h-0 min-w-0 flex-col gap-3 overflow-y-auto p-4 print:block print:h-auto print:space-y-3 print:overflow-visible print:p-0'

interface ReportFrameProps {
  reading: Pick<ReturnType<typeof useReports>, 'state' | 'again' | 'isOld' | 'isWaiting'>
  page: ReportPage | undefined
  /** The filter in words, for printouts and files. */
  when: string
  filter: ReactNode
  /** Shown below the filter, and usable while the figures load. */
  tools?: ReactNode
  children?: ReactNode
}

/** A view's heading, filter and figures. Its `action`, such as printing, is offered only for current figures. */
export function ReportFrame(props: ReportFrameProps & { action: ReactNode }) {
  const { reading, page, when, filter, tools, action, children } = props
  const { text, choice } = useOpenPage()
  return (
    <div className={frameLook}>
      <ReportHead title={text.title} about={text.about} when={when}>
        <Stamp page={page} isWaiting={reading.isWaiting} onAgain={reading.again} />
        {page && !reading.isOld && action}
      </ReportHead>
      <div className="flex shrink-0 items-start gap-2 *:last:min-w-0 *:last:flex-1 print:hidden">
        {choice}
        {filter}
      </div>
      {tools}
      <FailureCallout state={reading.state} />
      <Answer isOld={reading.isOld}>{children}</Answer>
    </div>
  )
}

interface TableFrameProps
  extends ReportFrameProps,
    Omit<ExportMenuProps, 'page'>,
    Pick<ReportTableProps, 'hrefOf' | 'meanings'> {
  /** Shown instead of the children and the table if there are no rows. */
  empty: ReactNode
}

/** A view that ends in a report's table, which can be exported. */
export function TableFrame(props: TableFrameProps) {
  const { reading, page, name, told, hrefOf, meanings, empty, readAll, children } = props
  const { title } = useOpenPage().text
  const rows = rowsOf(page, name)
  const action = page && rows.length > 0 && <ExportMenu {...props} page={page} />
  return (
    <ReportFrame {...props} action={action}>
      {rows.length === 0 ? (
        !reading.isWaiting && reading.state.status !== 'failed' && empty
      ) : (
        <>
          {children}
          <Card
            className={classes(
              'overflow-hidden print:overflow-visible print:border-0 print:shadow-none',
              rows.length > 5 ? 'min-h-64' : 'shrink-0',
            )}
          >
            <ReportTable
              {...{ name, title, rows, told, hrefOf, meanings, readAll }}
              whole={wholeOf(page, name)}
            />
          </Card>
        </>
      )}
    </ReportFrame>
  )
}

/** Wraps a page's figures. After a filter change, the stale figures are dimmed and cannot be clicked. */
export function Answer({ isOld, children }: { isOld: boolean; children: ReactNode }) {
  return (
    <div
      inert={isOld}
      className={classes(
        'contents print:space-y-3',
        isOld && '*:opacity-30 *:transition-opacity *:delay-150',
      )}
    >
      {children}
    </div>
  )
}
