import { reportsText } from '../../ui/text/later'
import type { Days } from './rules/days'
import { columnOf } from './rules/table'
import { moneyText } from './rules/value-text'
import { rowsOf, useReports } from './use-reports'

/** Says what became of the house's gift cards, since the extras only have their sale. */
export function GiftsNote({ days: { from, until }, currency }: { days: Days; currency: string }) {
  const { pages } = useReports([{ names: ['received', 'owed'], filter: { from, until, currency } }])
  const amount = (name: 'received' | 'owed', row: string, column: string) =>
    Number(rowsOf(pages?.[0], name).find(([own]) => own === row)?.[columnOf(name, column).at] ?? 0)
  const [spent, left] = [amount('received', 'gift', 'spent'), amount('owed', 'giftsOwed', 'amount')]
  if (spent === 0 && left === 0) return null
  return (
    <p className="text-ink-soft">
      {reportsText.received.gifts(moneyText(spent, currency), moneyText(left, currency))}
    </p>
  )
}
