import { reportsText } from '../../ui/text/later'
import type { Days } from './rules/days'
import { columnOf } from './rules/table'
import { moneyText } from './rules/value-text'
import { rowsOf, useReports } from './use-reports'

/** The extras report covers only sales. This note shows what happened to the gift cards, and which refunds were donated. */
export function GiftsNote({ days: { from, until }, currency }: { days: Days; currency: string }) {
  const { pages } = useReports([
    { names: ['received', 'owed', 'by-goods'], filter: { from, until, currency } },
  ])
  const amount = (name: 'received' | 'owed' | 'by-goods', row: string, column: string) =>
    Number(rowsOf(pages?.[0], name).find(([own]) => own === row)?.[columnOf(name, column).at] ?? 0)
  const [spent, left] = [amount('received', 'gift', 'spent'), amount('owed', 'giftsOwed', 'amount')]
  const donated = 0 - amount('received', 'donation', 'spent')
  const money = (minor: number) => moneyText(minor, currency)
  return (
    <>
      {donated !== 0 && (
        <p>
          {reportsText.received.donations(
            money(donated),
            money(donated + amount('by-goods', 'donations', 'net')),
          )}
        </p>
      )}
      {(spent !== 0 || left !== 0) && (
        <p className="text-ink-soft">{reportsText.received.gifts(money(spent), money(left))}</p>
      )}
    </>
  )
}
