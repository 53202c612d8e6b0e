import { isReversible, type Movement } from '#shared/drawers/movement'
import { markOf, safe } from '#shared/drawers/shift'
import type { TillTakings } from '#shared/drawers/since-closing'
import { valueInWords } from '#shared/reports/reports'
import { terminal } from '../../../transport'
import { ConfirmPrompt } from '../../../ui/confirm-prompt'
import {
  accountsText,
  booksText,
  cardTerminalText,
  drawerPaperText,
  dayPageText as text,
} from '../../../ui/text/later'
import { ReverseButton } from '../../drawers/reverse-button'
import { moneyText, valueText } from '../rules/value-text'
import { moneyColumn, TableCard } from '../table/table-card'
import { useTelling } from '../use-venue'
import {
  type Cards,
  cardsByTill,
  endsOf,
  machineDifferenceOf,
  type ReconciliationDay,
  withoutShift,
} from './figures'

const { headings } = booksText
const till = {
  id: 'till',
  title: headings.till,
  className: 'wrap-anywhere',
  cell: (row: { till: string }) => row.till,
}

/** Each till's card payments beside its card machine's total. */
export function CardsCard({ day }: { day: ReconciliationDay }) {
  const { currency } = day
  return (
    <TableCard<Cards>
      title={text.cards.title}
      columns={[
        { ...till, cell: row => <TillWithTerminal day={day} {...row} /> },
        moneyColumn(headings.cardsRecorded, currency, row => row.amountMinor - (row.laterMinor ?? 0)),
        moneyColumn(headings.cardTerminalTotal, currency, row => row.machineMinor),
        moneyColumn(headings.cardDifference, currency, machineDifferenceOf, 'text-danger'),
      ]}
      rows={cardsByTill(day)}
      rowKey={row => row.terminalId}
      empty={text.cards.none}
    />
  )
}

function TillWithTerminal({
  day: { cardDays = [], currency },
  till: name,
  terminalId,
  laterMinor = 0,
}: Cards & { day: ReconciliationDay }) {
  return (
    <>
      {name}
      {laterMinor !== 0 && (
        <p className="text-ink-soft text-meta">{text.cards.later(moneyText(laterMinor, currency))}</p>
      )}
      {cardDays
        .filter(cardDay => cardDay.terminalId === terminalId)
        .map(({ at, deviceId, count }) => (
          <p key={at} className="text-ink-soft text-meta">
            {cardTerminalText.day.recorded(deviceId, count)}
          </p>
        ))}
    </>
  )
}

/** Shows the money that is not included in any Z report. */
export function WithoutShiftCard({ day }: { day: ReconciliationDay }) {
  return (
    <TableCard<TillTakings>
      title={text.withoutShift.title}
      columns={[
        till,
        { id: 'method', title: headings.method, cell: row => valueInWords(row.method, booksText) },
        moneyColumn(headings.amount, day.currency, row => row.amountMinor),
      ]}
      rows={withoutShift(day)}
      rowKey={row => `${row.terminalId} ${row.method}`}
      empty={text.withoutShift.none}
    />
  )
}

/** The corrected Z report may be from any day, so it has to be fetched. */
async function reversalWarning({ corrects, amountMinor, currency }: Movement) {
  const closing = corrects && (await terminal.drawers.closing({ shift: markOf(corrects) }))
  return closing?.approved && text.movements.doubt(closing.z, moneyText(amountMinor, currency))
}

export function MovementsCard({
  day,
  people,
  onReversed,
}: {
  day: ReconciliationDay
  people: Record<string, string>
  onReversed(): void
}) {
  const told = useTelling(day.currency)
  const who = ({ by, witness }: Movement) =>
    [by, witness].flatMap(name => (name ? (people[name] ?? name) : [])).join(', ')
  const corrected = (number: number) => {
    const closing = day.closings.find(({ shift }) => shift.number === number)
    return closing ? text.movements.ofZ(closing.z) : drawerPaperText.shiftNumbered(number)
  }
  const what = ({ kind, drawer, reason, reverses, corrects, day: own }: Movement) =>
    [
      own !== day.day && text.movements.ofNextDay,
      reverses && drawerPaperText.reversal,
      accountsText.movements[kind],
      corrects ? corrected(corrects.number) : text.drawer(drawer),
      reason,
    ]
      .filter(Boolean)
      .join(' · ')
  // A tray's movement can be reversed until its shift is closed.
  const isOpen = ({ drawer, from, to }: Movement) =>
    drawer === safe || day.unclosed.some(({ number }) => number === from?.number || number === to?.number)
  const reverse = (row: Movement) =>
    isOpen(row) &&
    isReversible(row, day.movements) && (
      <ReverseButton movement={row} warningOf={() => reversalWarning(row)} onDone={onReversed} />
    )
  return (
    <div>
      <TableCard<Movement>
        title={text.movements.title}
        columns={[
          { id: 'number', title: drawerPaperText.number, className: 'figures', cell: row => row.number },
          {
            id: 'at',
            title: text.movements.when,
            className: 'figures whitespace-nowrap',
            cell: row => valueText(row.at, 'instant', told),
          },
          { id: 'what', title: headings.what, className: 'wrap-anywhere', cell: what },
          { id: 'who', title: text.movements.who, cell: who },
          moneyColumn(drawerPaperText.drawer, day.currency, row => endsOf(row).trayMinor),
          moneyColumn(text.drawer(safe), day.currency, row => endsOf(row).safeMinor),
          { id: 'reverse', title: '', align: 'end', cell: reverse },
        ]}
        rows={day.movements}
        rowKey={row => String(row.number)}
        empty={text.movements.none}
      />
      <div className="sticky bottom-0 pt-2 empty:hidden print:hidden">
        <ConfirmPrompt answers={text.movements.answers} />
      </div>
    </div>
  )
}
