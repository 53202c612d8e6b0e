import { booksText, dayPageText } from '../../../ui/text/later'
import { FigureTiles } from '../figure-tiles'
import { moneyText } from '../rules/value-text'
import { type ReconciliationDay, totalsOf } from './figures'

const text = dayPageText.totals
const { headings } = booksText

export function Totals({ day }: { day: ReconciliationDay }) {
  const { allMinor, cashMinor, cardMinor, giftMinor, agencyMinor, differenceMinor } = totalsOf(day)
  const tile = (name: string, minor: number) => ({ name, value: moneyText(minor, day.currency) })
  return (
    <>
      <FigureTiles
        tiles={[
          tile(headings.received, allMinor),
          tile(headings.cashReceived, cashMinor),
          tile(headings.cardsReceived, cardMinor),
          tile(headings.otherReceived, allMinor - cashMinor - cardMinor),
          { ...tile(headings.cashDifference, differenceMinor), isBad: differenceMinor !== 0 },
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
