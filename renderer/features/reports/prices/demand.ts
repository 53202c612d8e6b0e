import { noZone } from '#shared/reports/run-reports'
import { runsText } from '../../../ui/text/later'
import { columnOf, type ReportRow, sumOf } from '../rules/table'
import { shareText } from '../rules/value-text'

/**
 * A row is highlighted only if its share sold differs from the run's by at least `leastGap`. A comparison needs at least
 * `leastTickets` tickets.
 */
const leastGap = 0.15
const leastTickets = 20
/** If less than this share is sold, a few parties are enough to determine which row comes first. */
const leastShare = 0.1
/** If at least this share is sold, the whole run could support higher prices. */
const fullShare = 0.9
const text = runsText.demand

/** Describes which zone or weekday sells much better than the run as a whole, and which sells much worse. */
export function demandIn(
  name: 'run-zones' | 'run-weekdays',
  rows: readonly ReportRow[],
  labelOf: (row: ReportRow) => string,
  isOver = false,
): string {
  const sum = (key: string, of: readonly ReportRow[]) => sumOf(of, columnOf(name, key))
  const shareOf = (...of: readonly ReportRow[]) => sum('sold', of) / (sum('capacity', of) || 1)
  const overall = shareOf(...rows)
  const isFull = overall >= fullShare && sum('sold', rows) >= leastTickets
  const opening = [(isOver ? text.over : text.overall)(shareText(overall)), isFull && text.full]
    .filter(Boolean)
    .join(' ')
  if (sum('sold', rows) < leastTickets || overall < leastShare) return `${opening} ${text.early}`
  const ranked = rows
    .filter(row => row[0] !== noZone && sum('capacity', [row]) >= leastTickets)
    .map(row => ({ label: labelOf(row), share: shareOf(row) }))
    .sort((one, other) => other.share - one.share)
  const [best, worst] = [ranked[0], ranked.at(-1)]
  if (!best || !worst || best === worst) return opening
  const levelWith = ({ share }: typeof best) =>
    ranked.filter(entry => shareText(entry.share) === shareText(share)).map(entry => entry.label)
  const found = [
    best.share - overall >= leastGap && text.strong(levelWith(best), shareText(best.share)),
    // When few tickets have been sold, no row can be as much as `leastGap` behind, so use a smaller threshold.
    overall - worst.share >= Math.min(leastGap, overall / 2) &&
      text.weak(levelWith(worst), shareText(worst.share)),
  ]
  return [opening, found.filter(Boolean).join(' ') || (!isFull && text.even)].filter(Boolean).join(' ')
}
