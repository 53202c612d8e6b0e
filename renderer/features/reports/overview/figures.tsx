import { ArrowDown, ArrowUp } from 'lucide-react'
import type { ReactNode } from 'react'
import { Link } from 'wouter'
import type { ReportPage } from '#shared/reports/contract'
import type { ReportName } from '#shared/reports/reports'
import { Card } from '../../../ui/card'
import { classes } from '../../../ui/classes'
import { booksText, overviewText } from '../../../ui/text/later'
import { Chart, Legend } from '../charts/chart'
import { FigureName } from '../figure-name'
import { addressOf, type ReportSelection } from '../rules/asked'
import { changeOf } from '../rules/compare'
import { columnName, columnOf, sumOf } from '../rules/table'
import {
  moneyText,
  monthText,
  shareText,
  type ValueFormatContext,
  valueText,
  wholeMoneyText,
} from '../rules/value-text'
import { rowsOf } from '../use-reports'
import { TargetsButton } from './targets-form'
import type { OverviewFigures } from './use-overview'

const text = overviewText.figures

/** The total of one column of a page's report. */
export const totalOf = (page: ReportPage, name: ReportName, key: string) =>
  sumOf(rowsOf(page, name), columnOf(name, key))

interface SalesFiguresProps {
  now: ReportPage
  /** The reports for the comparison period. */
  earlier: ReportPage | undefined
  told: ValueFormatContext
}

/** The period's headline figures, each with its earlier amount. */
export function SalesFigures({ now, earlier, told }: SalesFiguresProps) {
  const due = totalOf(now, 'overview', 'due')
  return (
    <dl aria-label={text.label} className="grid grid-cols-[repeat(4,auto)] gap-x-4">
      {['net', 'gross', 'refunds', 'tickets'].map(key => {
        const column = columnOf('overview', key)
        const textOf = (value: number) => valueText(value, column.kind, told)
        const value = totalOf(now, 'overview', key)
        const before = earlier && totalOf(earlier, 'overview', key)
        return (
          <Figure key={key} name={columnName(column)} value={textOf(value)}>
            {before !== undefined && (
              <p>
                {key !== 'refunds' && <Change share={changeOf(value, before)} />}{' '}
                {text.against(textOf(before))}
              </p>
            )}
            {key === 'refunds' && due !== 0 && (
              <Link href="/reports/due-back" className="text-warn underline">
                {due < 0 ? text.due(textOf(-due)) : text.wasDue(textOf(due))}
              </Link>
            )}
          </Figure>
        )
      })}
    </dl>
  )
}

/** The whole venue's advance and receivables as of now, whatever the page's filter. */
export function Balances(props: { page: ReportPage; asked: ReportSelection; isFiltered: boolean }) {
  const { page, asked, isFiltered } = props
  const scope = isFiltered && text.wholeVenue
  const money = (minor: number) => moneyText(minor, page.currency)
  const overdue = totalOf(page, 'receivables', 'overdue')
  const look = 'relative justify-center px-4 py-2.5 print:shadow-none'
  return (
    <div className="grid w-56 narrow:w-48 shrink-0 gap-3">
      <Card className={look}>
        <dl>
          <Figure
            name={booksText.headings.advance}
            scope={scope}
            value={money(totalOf(page, 'advance', 'amount'))}
          >
            {text.advance}
          </Figure>
        </dl>
      </Card>
      <Card className={classes(look, 'hover:border-line-strong')}>
        <dl>
          <Figure
            name={text.receivables}
            scope={scope}
            meaning={booksText.reports.receivables.about}
            value={money(totalOf(page, 'receivables', 'amount'))}
          >
            <p className={classes(overdue > 0 && 'font-[550] text-danger')}>
              {overdue > 0 ? text.overdue(money(overdue)) : text.noneOverdue}
            </p>
            <Link
              href={addressOf('/reports/receivables', asked.currency ? { currency: asked.currency } : {})}
              className="text-accent after:absolute after:inset-0 hover:underline print:hidden"
            >
              {text.whoOwes}
            </Link>
          </Figure>
        </dl>
      </Card>
    </div>
  )
}

function Figure(props: {
  name: string
  meaning?: string
  scope?: string | false
  value: string
  children: ReactNode
}) {
  return (
    <div>
      <dt className="relative z-1 w-fit text-ink-soft text-meta">
        <FigureName name={props.name} meaning={props.meaning} />
        {props.scope && ` · ${props.scope}`}
      </dt>
      <dd
        className={classes(
          'whitespace-nowrap',
          props.value.length > 11 ? 'text-title' : 'text-figure narrow:text-title',
        )}
      >
        {props.value}
      </dd>
      <dd className="min-h-4 text-ink-soft text-meta">{props.children}</dd>
    </div>
  )
}

/** A percentage above 999% is meaningless. */
const mostShown = 9.99

function Change({ share }: { share: number | undefined }) {
  if (!share) return null
  const Arrow = share < 0 ? ArrowDown : ArrowUp
  return (
    <span className={classes('whitespace-nowrap font-[550]', share < 0 ? 'text-danger' : 'text-ok')}>
      <Arrow size={12} aria-hidden className="mr-0.5 -mt-0.5 inline" />
      {share > mostShown ? `> ${shareText(mostShown)}` : shareText(share)}
    </span>
  )
}

/** The period's sales, compared with the earlier period and with the venue's target. */
export function SalesCard(props: OverviewFigures) {
  const { reading, now, earlier, told, running, legend, targets, readTargets, isWholeVenue, filter } = props
  if (!now || !running) return null
  const { chart, targetMinor = 0, missingOn } = running
  const isMissed = missingOn && Object.values(targets ?? {}).some(Boolean)
  return (
    <Card className="min-w-0 grow basis-0 gap-1 px-4 pt-3 pb-2 print:break-inside-avoid print:shadow-none">
      <SalesFigures {...{ now, earlier, told }} />
      <Chart data={chart} height={136} />
      <footer className="flex flex-wrap items-center justify-between gap-x-3">
        {legend && <Legend {...legend} />}
        {targets && isWholeVenue && (
          <p className="ml-auto flex items-center gap-2 text-ink-soft text-meta">
            {targetMinor > 0 &&
              !reading.isOld &&
              overviewText.target.reached(
                shareText(totalOf(now, 'overview', 'net') / targetMinor),
                wholeMoneyText(targetMinor, now.currency),
              )}
            {isMissed && overviewText.target.missing(monthText(missingOn))}
            <TargetsButton
              targets={targets}
              currency={now.currency}
              day={filter.until}
              onChanged={readTargets}
            />
          </p>
        )}
      </footer>
    </Card>
  )
}
