import { z } from 'zod'

const skipped = z.array(z.object({ from: z.number(), to: z.number() }))

/** What a restore has left open. None of it breaks a rule of the audit, but the books are not complete. */
export const leftOpen = z.looseObject({
  /** The names of the tills that have not compared their journals. */
  tills: z.array(z.string()),
  /** The order numbers of the lost sales and steps that wait for a decision. */
  sales: z.array(z.string()),
  conflicts: z.number(),
  /** The names of the tills that were given up. */
  lostTills: z.array(z.string()).optional(),
  skippedZ: skipped,
  skippedMovements: skipped.optional(),
  /** The last numbers of the orders, receipts and invoices that an earlier computer made under a till's id. */
  skippedPapers: z.array(z.string()).optional(),
  /** Cash whose shift is neither open nor closed. */
  strayCash: z.array(z.object({ shift: z.number(), amountMinor: z.number(), currency: z.string() })),
})
export type LeftOpen = z.infer<typeof leftOpen>

type OpenIssueTexts = {
  tills(names: readonly string[]): string
  sales(numbers: readonly string[]): string
  conflicts(howMany: number): string
  lostTills(names: readonly string[]): string
  skippedZ(from: number, to: number): string
  skippedMovements(from: number, to: number): string
  skippedPapers(upTo: readonly string[]): string
  strayCash(shift: number, sum: string): string
}

/** One sentence for each thing that is open, the most urgent first. */
export function leftOpenIn(
  {
    tills,
    sales,
    conflicts,
    lostTills = [],
    skippedZ,
    skippedMovements = [],
    skippedPapers = [],
    strayCash,
  }: LeftOpen,
  text: OpenIssueTexts,
  money: (minor: number, currency: string) => string,
): string[] {
  return [
    ...(tills.length > 0 ? [text.tills(tills)] : []),
    ...(sales.length > 0 ? [text.sales([...new Set(sales)])] : []),
    ...(conflicts > 0 ? [text.conflicts(conflicts)] : []),
    ...skippedZ.map(({ from, to }) => text.skippedZ(from, to)),
    ...skippedMovements.map(({ from, to }) => text.skippedMovements(from, to)),
    ...(lostTills.length > 0 ? [text.lostTills(lostTills)] : []),
    ...(skippedPapers.length > 0 ? [text.skippedPapers(skippedPapers)] : []),
    ...strayCash.map(cash => text.strayCash(cash.shift, money(cash.amountMinor, cash.currency))),
  ]
}

/** `waiting` ends when the tills are started and an admin has decided. `gaps` stay for good. */
export function statusOf(open: LeftOpen | undefined): 'waiting' | 'gaps' | undefined {
  if (!open) return undefined
  if (open.tills.length + open.sales.length + open.conflicts > 0) return 'waiting'
  const gaps = [open.lostTills, open.skippedZ, open.skippedMovements, open.skippedPapers, open.strayCash]
  return gaps.some(list => list?.length) ? 'gaps' : undefined
}
