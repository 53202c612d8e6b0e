import { endOf, type HoldRules } from '#shared/house-seats/rules'
import type { BlockWhy } from '#shared/selling/block'
import { timeZoneNow } from '../../../stores/terminal'
import { dayAndTime, venueNow } from '../../../ui/dates'
import { mapText } from '../../../ui/text'

/** Describes when a block ends, such as `until today 19:00`. `start` is the performance's start time. */
export function endInWords(rules: HoldRules, why: BlockWhy, start: string): string {
  const { atMs, whenSoldOut, goesByItself } = endOf(rules, why, start)
  const text = mapText.blocked
  if (!goesByItself && atMs !== undefined && atMs < venueNow()) return text.untilReleased
  const ends = [
    atMs !== undefined && dayAndTime(atMs, venueNow(), timeZoneNow()),
    whenSoldOut !== 'never' && text.soldOut[whenSoldOut],
  ].flatMap(words => words || [])
  return ends.length === 0 ? text.untilReleased : text.until(ends, goesByItself)
}
