import { ArrowDown, ArrowUp } from 'lucide-react'
import type { ReactNode } from 'react'
import { Link } from 'wouter'
import type { ReportPage } from '#shared/reports/contract'
import { classes } from '../../../ui/classes'
import { count, decimal } from '../../../ui/text'
import { meaningOf, overviewText } from '../../../ui/text/later'
import { pathOf } from '../pages'
import { changeOf, type SalesTotals, soldFrom } from '../rules/compare'
import type { DayAndHour } from '../rules/days'
import { columnOf, sumOf } from '../rules/table'
import { moneyText, shareText, type ValueFormatContext } from '../rules/value-text'
import { rowsOf } from '../use-reports'

export interface FiguresProps {
  now: ReportPage
  /** The reports for the comparison period. */
  earlier: ReportPage | undefined
  /** The cut-off for comparing both periods, if the current period is still in progress. */
  upTo: DayAndHour | undefined
  /** If `upTo` is set, the hourly figures for each period's last day. */
  lastDays: Record<'now' | 'earlier', ReportPage | undefined>
  told: ValueFormatContext
}

const text = overviewText.figures
/** If any amount is longer than this, all figures use a smaller font so that the cents fit. */
const mostLetters = 10

/** The headline figures for money in and out, each with its context. */
export function Figures({ now, earlier, upTo, lastDays, told }: FiguresProps) {
  const { gross, refunds, due, net, tickets, orders, reserved } = figuresOf(now)
  const money = (minor: number) => moneyText(minor, told.currency)
  const allSold = soldOf(now).tickets
  const returned = allSold - tickets
  const later = (lastDay: ReportPage | undefined) =>
    upTo && lastDay && soldFrom(rowsOf(lastDay, 'by-time'), upTo.hour, told)
  const sold = soldOf(now, later(lastDays.now))
  const before = earlier && soldOf(earlier, later(lastDays.earlier))
  return (
    <dl
      aria-label={text.label}
      className="group grid shrink-0 grid-cols-[repeat(4,1.25fr)_repeat(2,1fr)] narrow:grid-cols-3 overflow-hidden rounded-card border border-line bg-surface shadow-raised print:mb-4 print:shadow-none"
    >
      <Figure
        name={text.net}
        value={money(net)}
        note={net > 0 && tickets > Math.max(0, returned) && text.perTicket(money(Math.round(net / tickets)))}
      >
        <Change now={sold.netMinor} before={before?.netMinor} text={money} upTo={upTo} />
      </Figure>
      <Figure name={text.gross} value={money(gross)}>
        <Change now={sold.grossMinor} before={before?.grossMinor} text={money} upTo={upTo} />
      </Figure>
      <Figure name={text.refunds} value={money(refunds)}>
        {due === 0 ? (
          gross > 0 && text.ofTaken(shareText(Math.abs(refunds / gross)))
        ) : (
          <Link href={pathOf('due-back')} className="whitespace-normal text-warn underline">
            {due < 0 ? text.due(money(-due)) : text.wasDue(money(due))}
          </Link>
        )}
      </Figure>
      <Figure name={text.tickets} value={count(allSold)} note={returned > 0 && text.returned(returned)}>
        <Change now={sold.tickets} before={before?.tickets} text={count} upTo={upTo} />
      </Figure>
      <Figure name={text.orders} value={count(orders)}>
        {orders > 0 && text.perOrder(decimal(allSold / orders, 1))}
      </Figure>
      <Figure name={text.reserved} value={money(reserved)}>
        {text.asOfNow}
      </Figure>
    </dl>
  )
}

const keys = ['gross', 'refunds', 'due', 'net', 'tickets', 'orders', 'reserved', 'beside'] as const

export function figuresOf(page: ReportPage): Record<(typeof keys)[number], number> {
  const [row = []] = rowsOf(page, 'overview')
  const figure = (key: string) => Number(row[columnOf('overview', key).at] ?? 0)
  return Object.fromEntries(keys.map(key => [key, figure(key)])) as ReturnType<typeof figuresOf>
}

function soldOf(
  page: ReportPage,
  without: SalesTotals = { tickets: 0, grossMinor: 0, netMinor: 0 },
): SalesTotals {
  return {
    grossMinor: figuresOf(page).gross - without.grossMinor,
    netMinor: figuresOf(page).net - without.netMinor,
    tickets: sumOf(rowsOf(page, 'by-time'), columnOf('by-time', 'sold')) - without.tickets,
  }
}

interface FigureProps {
  name: string
  value: string
  note?: string | false
  children: ReactNode
}

function Figure({ name, value, note, children }: FigureProps) {
  return (
    <div className="-mt-px -ml-px min-w-0 border-line border-t border-l px-3.5 py-2.5">
      <dt className="truncate text-ink-soft text-meta" title={meaningOf(name)}>
        {name}
      </dt>
      <dd
        data-long={value.length > mostLetters || undefined}
        className="truncate text-figure not-narrow:group-has-data-long:text-title"
        title={value}
      >
        {value}
      </dd>
      <dd className={classes('truncate text-ink-faint text-meta', !note && 'min-h-4')}>{children}</dd>
      {note && <dd className="truncate text-ink-soft text-meta">{note}</dd>}
    </div>
  )
}

/** A percentage above 999% is meaningless. */
const mostShown = 9.99

/**
 * Shows the change from the earlier period: an arrow, a percentage and the earlier figure. While the period is in
 * progress, the percentage is not based on the headline figure, so the hour at which the comparison stops is shown
 * instead.
 */
function Change(props: {
  now: number
  before: number | undefined
  upTo: DayAndHour | undefined
  text(value: number): string
}) {
  const { now, before = 0, upTo } = props
  const share = changeOf(now, before)
  // Otherwise "−100%" would appear under a non-zero figure until the end of the hour in which the first sale was made.
  if (share === undefined || (upTo && now === 0)) return null
  const Arrow = share < 0 ? ArrowDown : ArrowUp
  return (
    <>
      <span className={classes('font-[550]', share < 0 ? 'text-danger' : 'text-ok')}>
        <Arrow size={12} aria-hidden className="mr-0.5 -mt-0.5 inline" />
        {share > mostShown ? `> ${shareText(mostShown)}` : shareText(share)}
      </span>{' '}
      {upTo ? text.until(upTo.hour) : text.from(props.text(before))}
    </>
  )
}
