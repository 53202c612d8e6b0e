import { type ReactNode, useState } from 'react'
import type { ReportName } from '#shared/reports/reports'
import { Card } from '../../../ui/card'
import { FailureCallout } from '../../../ui/failure-callout'
import { booksText, reportsText, runsText } from '../../../ui/text/later'
import { Answer } from '../answer'
import { ExportMenu, type ExportMenuProps } from '../export/export-menu'
import { CurrencyField } from '../filter/currency-field'
import { ProductionField } from '../filter/production-field'
import { NothingToShow } from '../nothing-to-show'
import { ReportHead } from '../report-head'
import type { ReportRow } from '../rules/table'
import { Stamp } from '../stamp'
import { ReportTable } from '../table/report-table'
import { useAsked } from '../use-asked'
import { rowsOf, type useReports } from '../use-reports'
import type { ChosenRun } from './use-run'

interface RunFrameProps extends Pick<ExportMenuProps, 'chart' | 'legend'> {
  chosen: ChosenRun
  read: ReturnType<typeof useReports>
  /** `name` is the report used for the table and exports. `pageName` is the report that the page is named after, if different. */
  name: ReportName
  pageName?: ReportName
  hrefOf(row: ReportRow): string | undefined
  /** Additional filter fields. */
  fields?: ReactNode
  children: ReactNode
}

/** The layout of a page about one run: its question, the production picker, the charts and a table. */
export function RunFrame(props: RunFrameProps) {
  const { chosen, name, pageName = name, hrefOf, chart, legend, fields, children } = props
  const { run, runs, listed, productions, told } = chosen
  const { pages, state, again, isOld, isWaiting } = run ? props.read : listed
  const [asked, ask] = useAsked()
  // The field can be cleared for typing, but the page always shows a production.
  const [isCleared, setCleared] = useState(false)
  const page = pages?.[0]
  const rows = rowsOf(page, name)
  const event = run && chosen.labelOf(run)
  const when = event ?? ''
  const { question, about } = booksText.reports[pageName]
  const none = run ? runsText.nothingSold : runs.length > 0 ? runsText.unknown : runsText.none
  return (
    <div className="flex h-full min-h-0 min-w-0 flex-col gap-2.5 overflow-y-auto p-4 print:block print:h-auto print:overflow-visible print:p-0">
      <ReportHead title={question} {...{ about, when }}>
        <Stamp {...{ page, isWaiting }} onAgain={again} />
        {page && !isOld && rows.length > 0 && (
          <ExportMenu days={undefined} {...{ page, name, pageName, when, event, chart, legend, told }} />
        )}
      </ReportHead>
      <fieldset className="flex shrink-0 flex-wrap items-center gap-2 print:hidden">
        <legend className="sr-only">{reportsText.filter.label}</legend>
        <ProductionField
          label={reportsText.filter.production}
          none={when}
          productions={productions}
          productionId={isCleared ? undefined : run?.productionId}
          onProduction={productionId => {
            setCleared(productionId === undefined)
            if (productionId) ask({ ...(asked.period && { period: asked.period }), productionId })
          }}
        />
        <CurrencyField
          currency={told.currency}
          currencies={runs
            .filter(candidate => candidate.productionId === run?.productionId)
            .map(run => run.currency)}
        />
        {fields}
      </fieldset>
      <FailureCallout state={state} />
      <Answer isOld={isOld}>
        {page && rows.length === 0 && (
          <NothingToShow isOfChoice={!run} {...{ asked, none }} period="everything" isOfNow />
        )}
        {rows.length > 0 && (
          <>
            {children}
            <Card className="max-h-112 shrink-0 overflow-hidden print:max-h-none print:overflow-visible print:border-0 print:shadow-none">
              <ReportTable {...{ name, rows, told, hrefOf }} />
            </Card>
          </>
        )}
      </Answer>
    </div>
  )
}
