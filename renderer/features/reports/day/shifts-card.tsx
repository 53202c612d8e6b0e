import { type ReactNode, useState } from 'react'
import { Link } from 'wouter'
import { amountOf } from '#shared/drawers/figures'
import type { Closing } from '#shared/drawers/report'
import { type Count, markOf, type Shift } from '#shared/drawers/shift'
import { sectionOf, sinceClosing } from '#shared/drawers/since-closing'
import { sum } from '#shared/orders/worth'
import { createTryIds } from '../../../stores/try-ids'
import { terminal } from '../../../transport'
import { Button } from '../../../ui/button'
import { Tag } from '../../../ui/chip'
import { FailureCallout } from '../../../ui/failure-callout'
import { closedShiftPath, drawerPath } from '../../../ui/paths'
import type { DataTableColumn } from '../../../ui/table'
import { booksText, dayPageText, drawerPaperText } from '../../../ui/text/later'
import { useAction } from '../../../ui/use-action'
import { usePageKeys } from '../../../ui/use-page-keys'
import { personName } from '../../drawers/words'
import { moneyText } from '../rules/value-text'
import { moneyColumn, TableCard } from '../table/table-card'
import { withoutShift } from './figures'
import type { DayCardProps } from './use-day'

const text = dayPageText.shifts

interface ShiftRow {
  shift: Shift
  closing?: Closing | undefined
}

/** A table row. It shows a shift, sales recovered after a shift was closed, money taken outside a shift, or the total. */
interface ShiftTableLine {
  key: string
  name: ReactNode
  takenMinor: number | undefined
  countedMinor?: number | undefined
  offMinor?: number | undefined
  status?: ReactNode
}

/** Counted cash has no total, since the same float is counted again in each shift. */
function totalOf(lines: readonly ShiftTableLine[]): ShiftTableLine {
  const differences = lines.flatMap(line => line.offMinor ?? [])
  return {
    key: 'total',
    name: <strong>{drawerPaperText.total}</strong>,
    takenMinor: sum(lines.map(line => line.takenMinor ?? 0)),
    offMinor: differences.length > 0 ? sum(differences) : undefined,
  }
}

/** The day's shifts with their counts. Alt+A approves the first one awaiting approval. */
export function ShiftsCard({ day, drawers, onChanged }: DayCardProps) {
  const { currency, closings, unclosed, taken } = day
  const [ids] = useState(createTryIds)
  const { state, run: approve } = useAction(async ({ shift }: Closing) => {
    await ids.send(terminal.drawers.approve, { shift: markOf(shift) })
    onChanged()
  })
  const next = closings.find(({ approved }) => !approved)
  usePageKeys({ 'Alt+A': next && (() => approve(next)) })

  const status = ({ shift, closing }: ShiftRow) => {
    if (!closing) return <Tag tone="warn">{text.states[shift.state]}</Tag>
    if (closing.approved)
      return <Tag tone="ok">{text.approvedBy(personName(drawers, closing.approved.by))}</Tag>
    const keys = closing === next ? 'Alt+A' : undefined
    return (
      <>
        <span className="hidden print:inline">{text.notApproved}</span>
        <Button size="small" keys={keys} className="print:hidden" onClick={() => void approve(closing)}>
          {text.approve}
        </Button>
      </>
    )
  }
  const takenMinor = ({ shift, closing }: ShiftRow) => {
    if (closing) return amountOf(sectionOf(closing, currency)?.money ?? [])
    return shift.day === day.day ? amountOf(taken.filter(entry => entry.shift === shift.number)) : undefined
  }
  const lineOf = (row: ShiftRow): ShiftTableLine => {
    const { shift, closing } = row
    return {
      key: String(shift.number),
      name: <Named {...row} cashier={personName(drawers, shift.cashier)} />,
      takenMinor: takenMinor(row),
      countedMinor: closing?.shift.counts.at(-1)?.cash[currency],
      offMinor: closing && sectionOf(closing, currency) && sinceClosing(closing, day).leftMinor,
      status: status(row),
    }
  }
  const recoveredAfter = (closing: Closing): ShiftTableLine[] => {
    const { recoveredMinor: takenMinor } = sinceClosing(closing, day)
    return takenMinor === 0
      ? []
      : [{ key: `after ${closing.z}`, name: text.recovered(closing.z), takenMinor }]
  }
  const columns: DataTableColumn<ShiftTableLine>[] = [
    { id: 'shift', title: text.shift, cell: line => line.name },
    moneyColumn(booksText.headings.shiftPayments, currency, line => line.takenMinor),
    moneyColumn(booksText.headings.cashCounted, currency, line => line.countedMinor),
    moneyColumn(booksText.headings.cashDifference, currency, line => line.offMinor, 'text-danger'),
    { id: 'status', title: text.status, align: 'end', cell: line => line.status },
  ]
  const shifts = [
    ...closings.flatMap(closing => [lineOf({ shift: closing.shift, closing }), ...recoveredAfter(closing)]),
    ...unclosed.map(shift => lineOf({ shift })),
  ]
  const outside = withoutShift(day)
  const without = { key: 'without', name: text.without, takenMinor: amountOf(outside) }
  const lines = shifts.length > 0 && outside.length > 0 ? [...shifts, without] : shifts
  const rows = lines.length > 1 ? [...lines, totalOf(lines)] : lines
  return (
    <>
      <TableCard<ShiftTableLine>
        title={text.title}
        {...{ columns, rows }}
        rowKey={({ key }) => key}
        empty={text.none}
      />
      <FailureCallout state={state} />
    </>
  )
}

function Named({ shift, closing, cashier }: ShiftRow & { cashier: string }) {
  return (
    <>
      <Link
        href={closing ? closedShiftPath(shift) : drawerPath(shift.drawer)}
        className="whitespace-nowrap font-[550] text-accent hover:underline"
      >
        {[dayPageText.drawer(shift.drawer), closing && text.report(closing.z)].filter(Boolean).join(' · ')}
      </Link>{' '}
      <span className="text-ink-soft">{cashier}</span>
      <p className="text-meta text-warn">{noticed({ shift, closing }).join(' · ')}</p>
      {closing?.note && <p className="wrap-anywhere text-ink-soft text-meta">{closing.note}</p>}
    </>
  )
}

/** The events in a shift that a supervisor should check: recounts, spot checks, voids and no-sale drawer openings. */
function noticed({ shift: { counts, spotCounts = [], currency }, closing }: ShiftRow): string[] {
  const money = (minor = 0) => moneyText(minor, currency)
  const { voids } = (closing && sectionOf(closing, currency)) ?? {}
  const openings = closing?.report.openings ?? 0
  return [
    ...recountsOf({ counts, currency }),
    ...spotCounts.map(({ differenceMinor: offMinor }) => text.spotCounted(money(offMinor))),
    ...(voids ? [text.voids(voids.count, money(-voids.amountMinor))] : []),
    ...(openings > 0 ? [text.openings(openings)] : []),
  ]
}

/** For a recounted shift, lists the cash at each count and any other figure that changed. */
function recountsOf({ counts, currency }: Pick<Shift, 'counts' | 'currency'>): string[] {
  if (counts.length < 2) return []
  const others = counts.map(count => otherFigures(count, currency))
  const changes = [...new Set(others.flatMap(count => [...count.keys()]))].flatMap(name => {
    const figures = others.map(count => count.get(name) ?? '–')
    return new Set(figures).size > 1 ? text.changed(name, figures) : []
  })
  return [text.recounted(counts.map(({ cash }) => moneyText(cash[currency] ?? 0, currency))), ...changes]
}

function otherFigures({ cash, cardMachines = [], vouchers }: Count, currency: string) {
  const figures = new Map<string, string>()
  for (const [own, minor] of Object.entries(cash))
    if (own !== currency) figures.set(own, moneyText(minor, own))
  for (const { terminalId, amountMinor } of cardMachines)
    figures.set(drawerPaperText.cardMachine(terminalId), moneyText(amountMinor, currency))
  if (vouchers !== undefined) figures.set(drawerPaperText.vouchers, String(vouchers))
  return figures
}
