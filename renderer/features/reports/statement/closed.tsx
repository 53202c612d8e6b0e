import type { Draft, Settlement } from '#shared/drawers/settlement'
import { useDrawers } from '../../../stores/drawers'
import { Button } from '../../../ui/button'
import { Card } from '../../../ui/card'
import { dayAndYear } from '../../../ui/dates'
import { reportsText } from '../../../ui/text/later'
import { usePageKeys } from '../../../ui/use-page-keys'
import { ReportHead } from '../report-head'
import { moneyText } from '../rules/value-text'
import { Signatures } from '../signatures'
import { useTelling } from '../use-house'
import { Lines, presentersOf, Sums } from './figures'

const text = reportsText.statement

const titleOf = ({ number, supplement }: Draft) =>
  supplement > 0 ? text.supplement(number, supplement) : text.settlement(number)

interface ListProps {
  closed: readonly Settlement[]
  onOpen(settlement: Settlement): void
}

/** Everything that was closed, the highest number first. */
export function ClosedList({ closed, onOpen }: ListProps) {
  const { timeZone } = useTelling()
  if (closed.length === 0) return null
  return (
    <Card title={text.closed} className="shrink-0 print:hidden">
      <ul className="max-h-72 overflow-y-auto py-1">
        {closed.toReversed().map(own => (
          <li key={own.hash}>
            <button
              type="button"
              onClick={() => onOpen(own)}
              className="flex min-h-8 w-full items-center gap-4 px-4 text-left hover:bg-hover/60 focus-visible:-outline-offset-2"
            >
              <span className="shrink-0 text-accent">{titleOf(own)}</span>
              <span className="grow truncate text-ink-soft">
                {own.lines.map(({ event }) => event).join(', ')}
              </span>
              <span className="shrink-0 text-ink-soft">{dayAndYear(own.at, timeZone)}</span>
              <span className="figures min-w-24 shrink-0 text-right">
                {moneyText(own.dueMinor, own.currency)}
              </span>
            </button>
          </li>
        ))}
      </ul>
    </Card>
  )
}

interface SheetProps {
  of: Settlement
  /** The settlement that it is a supplement to, or itself. */
  first: Settlement
  onBack(): void
}

/** A closed settlement or supplement as it is stored, ready to be printed and signed. */
export function ClosedSheet({ of, first, onBack }: SheetProps) {
  const told = useTelling(of.currency)
  const by = useDrawers()?.people[of.by] ?? of.by
  const organiser = presentersOf(first.lines)
  usePageKeys({ 'Alt+P': () => window.print(), Escape: onBack })
  return (
    <>
      <ReportHead
        title={titleOf(of)}
        about={text.closedBy(by, dayAndYear(of.at, told.timeZone))}
        when={text.between(of.house, organiser)}
      >
        <Button keys="Esc" className="print:hidden" onClick={onBack}>
          {text.back}
        </Button>
        <Button keys="Alt+P" kind="primary" className="print:hidden" onClick={() => window.print()}>
          {text.print}
        </Button>
      </ReportHead>
      <Lines lines={of.lines} told={told} />
      <Card className="shrink-0 gap-2 p-4 print:break-inside-avoid print:shadow-none">
        <Sums of={of} />
        {of.movement !== undefined && <p className="text-ink-soft">{text.paidInCash(of.movement)}</p>}
        {of.paidBy === 'transfer' && <p className="text-ink-soft">{text.paidByTransfer}</p>}
        <p className="break-all text-ink-faint text-meta">{text.seal(of.hash)}</p>
      </Card>
      <Signatures of={text.signatures} />
    </>
  )
}
