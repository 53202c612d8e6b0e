import { z } from 'zod'

const skipped = z.array(z.object({ from: z.number(), to: z.number() }))

/** The issues left unresolved by a restore. None of them breaks an audit rule, but the accounts are incomplete. */
export const leftOpen = z.looseObject({
  /** The names of the tills that have not compared their journals. */
  tills: z.array(z.string()),
  /** The order numbers of the lost sales and steps that are awaiting a decision. */
  sales: z.array(z.string()),
  conflicts: z.number(),
  /** The names of the tills that an admin has stopped waiting for. */
  lostTills: z.array(z.string()).optional(),
  skippedZ: skipped,
  skippedMovements: skipped.optional(),
  /** The last order, receipt and invoice numbers issued under a till's id by the computer that had the id before. */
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

/** One sentence for each unresolved issue, most urgent first. */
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

/** The status is `waiting` until the tills have been started and an admin has made the decisions. `gaps` is permanent. */
export function statusOf(open: LeftOpen | undefined): 'waiting' | 'gaps' | undefined {
  if (!open) return undefined
  if (open.tills.length + open.sales.length + open.conflicts > 0) return 'waiting'
  const gaps = [open.lostTills, open.skippedZ, open.skippedMovements, open.skippedPapers, open.strayCash]
  return gaps.some(list => list?.length) ? 'gaps' : undefined
}
