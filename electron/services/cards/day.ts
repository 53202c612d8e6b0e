import type { CardOutcome } from '#shared/cards/card-terminal'
import { type CardJournalEntry, isDone } from './journal'

/** The tasks that the terminal has completed since its last end-of-day run. A Stripe reader has no such run. */
function openDay(entries: readonly CardJournalEntry[]): CardJournalEntry[] {
  const done = entries.filter(entry => isDone(entry) && !entry.task.metadata)
  return done.slice(done.findLastIndex(({ task }) => task.does === 'close-day') + 1)
}

/** The total that the till has charged through the terminal since the last end-of-day run, net of refunds. */
export const openDayMinor = (entries: readonly CardJournalEntry[]): number =>
  openDay(entries).reduce((sum, { task }) => sum + (task.does === 'charge' ? 1 : -1) * task.amountMinor, 0)

/** The time of the terminal's last charge or refund since its last end-of-day run, if any. */
export const lastMovedAt = (entries: readonly CardJournalEntry[]): number | undefined =>
  openDay(entries).at(-1)?.at

/** The reference of a reversible charge: one made for the same order and amount since the last end-of-day run. */
export function reversible(
  entries: readonly CardJournalEntry[],
  { order, task: back }: CardJournalEntry,
): string | undefined {
  const day = openDay(entries).filter(entry => entry.order?.orderId === order?.orderId)
  return day
    .flatMap(({ task, outcome }) =>
      task.does === 'charge' && task.amountMinor === back.amountMinor && outcome?.is === 'done'
        ? [outcome.reference]
        : [],
    )
    .find(reference => !day.some(({ task }) => task.reverses === reference))
}

/** The last four digits of the card to refund, if the order's charges identify it unambiguously. */
export function cardOf(entries: readonly CardJournalEntry[], back: CardJournalEntry): string | undefined {
  const reference = back.task.reverses ?? reversible(entries, back)
  const cards = entries.flatMap(({ task, order, outcome }) => {
    const isOwn = task.does === 'charge' && order?.orderId === back.order?.orderId && outcome?.is === 'done'
    return isOwn && (!reference || outcome.reference === reference) ? [outcome.cardLastFour] : []
  })
  return new Set(cards).size === 1 ? cards[0] : undefined
}

/** A terminal reports an unsigned total. Make it negative if the till refunded more than it charged. */
export function withSignOf(tillMinor: number, outcome: CardOutcome): CardOutcome {
  if (outcome.is !== 'done' || !outcome.totals || tillMinor >= 0) return outcome
  return { ...outcome, totals: { ...outcome.totals, totalMinor: 0 - outcome.totals.totalMinor } }
}
