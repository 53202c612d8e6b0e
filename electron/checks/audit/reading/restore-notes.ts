import { awaitedTills, isGivenUp, tillName } from '#shared/backups/awaited'
import type { LeftOpen } from '#shared/backups/left-open'
import type { Order } from '#shared/orders/order'
import { keyspace } from '../../../data/keyspace'
import { markText } from './drawer-facts'
import type { Facts } from './facts'
import { type NamedNote, noteOf } from './notes'

export const restoreNotes: NamedNote[] = [
  noteOf(keyspace.terminal, ({ value }, { facts }) => {
    facts.restore.tills.push(value)
  }),

  noteOf(keyspace.conflict, ({ value }, { facts }) => {
    if (!value.settled) facts.restore.conflicts++
  }),
]

/** A recovered sale has no posting if its shift was lost, so its order is the only record of the cash. */
export function noteShiftCash({ payments, refunds, currency }: Order, { restore: { cash } }: Facts): void {
  const moved = [...payments, ...refunds.map(refund => ({ ...refund, amountMinor: -refund.amountMinor }))]
  for (const { method, shift, receipt, amountMinor } of moved) {
    if (method !== 'cash' || !shift || receipt === undefined) continue
    const name = `${markText(shift)} ${currency}`
    cash.set(name, { shift, currency, amountMinor: amountMinor + (cash.get(name)?.amountMinor ?? 0) })
  }
}

export function leftOpenOf({ restore, drawers }: Facts, clusterId: string): LeftOpen {
  const shifts = new Set(drawers.shifts.map(markText))
  /** The skipped numbers, without those that have been recovered since. */
  function skipped(series: string, recovered: readonly number[]) {
    const gaps = drawers.skipped.flatMap(({ of, from, to }) => (of === series ? { from, to } : []))
    return gaps
      .sort((a, b) => a.from - b.from)
      .flatMap(({ from, to }) => {
        const ends = [...recovered.filter(n => from <= n && n <= to).sort((a, b) => a - b), to + 1]
        return ends.map((end, n) => ({ from: (ends[n - 1] ?? from - 1) + 1, to: end - 1 }))
      })
      .filter(({ from, to }) => from <= to)
  }
  return {
    tills: awaitedTills(restore.tills, clusterId).map(tillName),
    sales: restore.sales,
    conflicts: restore.conflicts,
    skippedZ: skipped(
      'lastZ',
      drawers.zReports.map(({ z }) => z),
    ),
    skippedMovements: skipped(
      'lastMovement',
      drawers.movements.map(({ number }) => number),
    ),
    skippedPapers: restore.tills.flatMap(till => till.skippedPapers?.upTo ?? []),
    lostTills: restore.tills.filter(isGivenUp).map(tillName),
    strayCash: [...restore.cash.values()]
      .filter(({ shift, amountMinor }) => amountMinor !== 0 && !shifts.has(markText(shift)))
      .map(cash => ({ ...cash, shift: cash.shift.number })),
  }
}
