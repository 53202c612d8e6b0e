import { dayPageText } from '../../../ui/text/later'
import { Tiles } from '../../../ui/tiles'
import { moneyText } from '../rules/value-text'
import { type ReconciliationDay, totalsOf } from './figures'

const text = dayPageText.totals

export function Totals({ day }: { day: ReconciliationDay }) {
  const { allMinor, cashMinor, cardMinor, giftMinor, agencyMinor, differenceMinor } = totalsOf(day)
  const tile = (name: string, minor: number) => ({ name, value: moneyText(minor, day.currency) })
  return (
    <>
      <Tiles
        tiles={[
          tile(text.all, allMinor),
          tile(text.cash, cashMinor),
          tile(text.cards, cardMinor),
          tile(text.other, allMinor - cashMinor - cardMinor),
          { ...tile(text.difference, differenceMinor), isBad: differenceMinor !== 0 },
        ]}
      />
      {agencyMinor !== 0 && (
        <p className="text-ink-soft text-meta">{text.byAgencies(moneyText(0 - agencyMinor, day.currency))}</p>
      )}
      {giftMinor !== 0 && (
        <p className="text-ink-soft text-meta">{text.byGiftCard(moneyText(giftMinor, day.currency))}</p>
      )}
    </>
  )
}
