import { Popover } from '@base-ui/react/popover'
import { ChevronDown } from 'lucide-react'
import { Link } from 'wouter'
import { Button } from '../../../ui/button'
import { Card } from '../../../ui/card'
import { Tag } from '../../../ui/chip'
import { classes } from '../../../ui/classes'
import { floatingLook } from '../../../ui/floating-look'
import { Meter } from '../../../ui/meter'
import { overviewText } from '../../../ui/text/later'
import { FigureName } from '../figure-name'
import { ProductionField } from '../filter/choice-field'
import { notableGap, standingOf } from '../production/pace'
import { type ProductionRun, runOf, runsBefore } from '../production/runs'
import { addressOf } from '../rules/asked'
import { columnName, columnOf, type ReportRow } from '../rules/table'
import { shareText, type ValueFormatContext, valueText } from '../rules/value-text'
import { rowsOf } from '../use-reports'
import type { Upcoming } from './use-upcoming'

const text = overviewText.upcoming
const cell = 'h-8 whitespace-nowrap border-line border-t px-2.5 first:pl-4 last:pr-4 narrow:px-1.5'
const figure = classes(cell, 'figures text-right')

const valueIn = (row: ReportRow, key: string) => row[columnOf('upcoming', key).at] ?? null
/** The gap in percentage points, or undefined if there is nothing to compare. */
function gapOf(row: ReportRow) {
  const gap = valueIn(row, 'gap')
  return gap === null ? undefined : Math.round(Number(gap) * 100)
}
const isBehind = (row: ReportRow) => standingOf(gapOf(row) ?? 0) === 'behind'

interface UpcomingProps {
  upcoming: Upcoming
  told: ValueFormatContext
}

/** The performances of the next six weeks, with those furthest behind an earlier production first. */
export function UpcomingCard({ upcoming, told }: UpcomingProps) {
  const rows = rowsOf(upcoming.page, 'upcoming')
  const behind = rows.filter(isBehind).length
  const uncompared = rows.filter(row => gapOf(row) === undefined).length
  const heading = (key: string, look: string, meaning?: string) => (
    <th scope="col" className={look}>
      <FigureName name={columnName(columnOf('upcoming', key))} meaning={meaning} />
    </th>
  )
  return (
    <Card
      title={text.title}
      className="shrink-0 overflow-hidden print:shadow-none"
      aside={
        <p className="flex items-center gap-2 text-ink-soft text-meta">
          {uncompared > 0 && text.uncompared(uncompared)}
          {uncompared < rows.length && <Tag tone={behind > 0 ? 'danger' : 'ok'}>{text.behind(behind)}</Tag>}
        </p>
      }
    >
      {rows.length === 0 ? (
        <p className="p-6 text-center text-ink-faint">{text.none}</p>
      ) : (
        <table className="w-full narrow:text-meta print:text-meta">
          <thead className="bg-sunken text-left text-ink-soft text-meta **:border-0 **:font-[550]">
            <tr>
              {heading('event', classes(cell, 'w-1/4'))}
              {heading('starts', cell)}
              {heading('sold', figure)}
              {heading('gross', figure)}
              {heading('gap', figure, text.gapMeaning(notableGap))}
              {heading('against', classes(cell, 'w-[28%]'))}
            </tr>
          </thead>
          <tbody>
            {rows.map(row => (
              <PerformanceRow key={valueIn(row, 'eventId')} {...{ row, upcoming, told }} />
            ))}
          </tbody>
        </table>
      )}
    </Card>
  )
}

function PerformanceRow({ row, upcoming, told }: UpcomingProps & { row: ReportRow }) {
  const textOf = (key: string) => valueText(valueIn(row, key), columnOf('upcoming', key).kind, told)
  const [productionId, name] = [String(valueIn(row, 'productionId')), String(valueIn(row, 'event'))]
  const run = runOf(upcoming.runs, productionId, told.currency)
  const against = upcoming.against[productionId] ?? ''
  const gap = gapOf(row)
  return (
    <tr className="relative not-print:hover:bg-hover/60 print:break-inside-avoid">
      <td className={classes(cell, 'max-w-0 truncate print:whitespace-normal')}>
        <Link
          href={addressOf('/reports/production', { productionId, currency: told.currency, against })}
          dir="auto"
          title={name}
          className="font-[550] outline-offset-0 after:absolute after:inset-0 not-print:hover:text-accent"
        >
          {name}
        </Link>
      </td>
      <td className={classes(cell, 'text-ink-soft')}>{textOf('starts')}</td>
      <td className={figure}>
        <span className="flex items-center justify-end gap-2">
          <Meter share={Number(valueIn(row, 'sold'))} className="narrow:hidden w-12 print:hidden" />
          <span className="w-9">{textOf('sold')}</span>
        </span>
      </td>
      <td className={figure}>{textOf('gross')}</td>
      <td className={classes(figure, 'text-ink-soft')}>
        {gap === undefined ? (
          '–'
        ) : isBehind(row) ? (
          <Tag tone="danger">{text.pointsBehind(-gap)}</Tag>
        ) : (
          text.gap(gap)
        )}
      </td>
      <td className={classes(cell, 'max-w-0 text-ink-soft')}>
        <span className="grid grid-cols-[auto_minmax(0,1fr)] items-center">
          <span className="figures whitespace-pre">
            {gap === undefined
              ? against && text.tooEarly
              : text.earlier(shareText(Number(valueIn(row, 'earlier'))))}
          </span>
          {run && <ComparisonPicker {...{ run, upcoming }} />}
        </span>
      </td>
    </tr>
  )
}

/** Shows which production a run is compared with, and lets the manager choose another. */
function ComparisonPicker({ run, upcoming }: { run: ProductionRun; upcoming: Upcoming }) {
  const { runs, against, chosen, choose } = upcoming
  const other = runs.find(({ productionId }) => productionId === against[run.productionId])
  const earlier = runsBefore(runs, run)
  if (earlier.length === 0) return text.isFirst
  const name = other ? `${other.name} (${other.firstNight.slice(0, 4)})` : text.choose
  return (
    <Popover.Root>
      <Popover.Trigger
        title={name}
        className="relative flex h-7 max-w-full items-center gap-1 text-left outline-offset-0 hover:text-accent print:h-auto"
      >
        <span className="truncate print:whitespace-normal">{name}</span>
        <ChevronDown size={13} aria-hidden className="shrink-0 print:hidden" />
      </Popover.Trigger>
      <Popover.Portal>
        <Popover.Positioner align="end" sideOffset={4} className="z-20">
          <Popover.Popup className={classes(floatingLook, 'grid w-80 justify-items-start gap-2 p-4')}>
            <Popover.Title className="text-label">{text.compare(run.name)}</Popover.Title>
            <ProductionField
              label={text.against}
              none={text.noComparison}
              among={earlier}
              productionId={against[run.productionId]}
              onProduction={(otherId = '') => choose(run.productionId, otherId)}
            />
            <p className="text-ink-faint text-meta">{text.remembered}</p>
            {run.productionId in chosen && (
              <Button onClick={() => choose(run.productionId, undefined)}>{text.useProposed}</Button>
            )}
          </Popover.Popup>
        </Popover.Positioner>
      </Popover.Portal>
    </Popover.Root>
  )
}
