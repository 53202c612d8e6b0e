import type { ReactNode } from 'react'
import { Button } from '../../../ui/button'
import { Card } from '../../../ui/card'
import { FailureCallout } from '../../../ui/failure-callout'
import { visitorsText as text } from '../../../ui/text/later'
import { Answer } from '../answer'
import type { ChartData } from '../charts/chart-data'
import { ExportMenu } from '../export/export-menu'
import { FilterBar } from '../filter/filter-bar'
import { useChoices } from '../filter/use-choices'
import { ReportHead } from '../report-head'
import { chosenIn } from '../rules/choices'
import { narrowedTo } from '../rules/narrowed'
import { periodText } from '../rules/period-text'
import { Stamp } from '../stamp'
import { ReportTable } from '../table/report-table'
import { customerOf, type List } from './use-list'

interface ListPageProps {
  list: List
  question: string
  about: string
  /** Additional filter fields, and their descriptions. */
  fields?: ReactNode
  conditions?: readonly string[]
  chart?: ChartData | undefined
  /** Shown above the table if the list is not empty. */
  children?: ReactNode
}

/** A table of customers, each linking to the customer's page. */
export function ListPage({ list, question, about, fields, conditions = [], chart, children }: ListPageProps) {
  const { asked, onAsk, today, answer, rows, sums, told, isOld } = list
  const choices = useChoices()
  const event = [chosenIn(choices, asked).label, ...conditions].filter(Boolean).join(' · ')
  const when = [event, asked.eventType, ...narrowedTo(asked), periodText(list.period, today)]
    .filter(Boolean)
    .join(' · ')
  const isCut = rows.length < sums.total
  return (
    <div className="flex h-full min-h-0 min-w-0 flex-col gap-3 overflow-y-auto p-4 print:block print:h-auto print:overflow-visible print:p-0">
      <ReportHead title={question} about={about} when={when}>
        <Stamp page={answer} isWaiting={list.isWaiting} onAgain={list.again} />
        {answer && !isOld && !isCut && rows.length > 0 && (
          <ExportMenu page={answer} name="customers" days={list.filter} {...{ when, event, chart, told }} />
        )}
      </ReportHead>
      <FilterBar
        {...{ asked, onAsk, today, choices }}
        currency={answer?.currency}
        usual={list.hasPeriod ? 'everything' : 'none'}
      />
      {fields}
      <FailureCallout state={list.state} />
      <Answer isOld={isOld}>
        {answer && rows.length === 0 && (
          <Card className="items-center gap-1 p-10">
            <h2 className="text-panel">{text.nobody.title}</h2>
            <p className="text-ink-soft">{text.nobody.body}</p>
          </Card>
        )}
        {rows.length > 0 && (
          <>
            {children}
            <Card className="min-h-40 overflow-hidden print:overflow-visible print:border-0 print:shadow-none">
              <ReportTable name="customers" rows={rows} told={told} hrefOf={customerOf} />
            </Card>
          </>
        )}
        {isCut && (
          <p className="flex shrink-0 items-center gap-3 text-ink-soft">
            {text.onlyBest(rows.length, sums.total)}
            <Button size="small" className="print:hidden" onClick={list.showAll}>
              {text.showAll}
            </Button>
          </p>
        )}
      </Answer>
    </div>
  )
}
