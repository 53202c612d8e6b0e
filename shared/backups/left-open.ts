import { z } from 'zod'

/** What a restore has left open. None of it breaks a rule of the audit, but the books are not complete. */
export const leftOpen = z.looseObject({
  /** The names of the tills that have not compared their journals. */
  tills: z.array(z.string()),
  /** The order numbers of the lost sales and steps that wait for a decision. */
  sales: z.array(z.string()),
  conflicts: z.number(),
  skippedZ: z.array(z.object({ from: z.number(), to: z.number() })),
  /** Cash whose shift is neither open nor closed. */
  strayCash: z.array(z.object({ shift: z.number(), amountMinor: z.number(), currency: z.string() })),
})
export type LeftOpen = z.infer<typeof leftOpen>

type Sentences = {
  tills(names: readonly string[]): string
  sales(numbers: readonly string[]): string
  conflicts(howMany: number): string
  skippedZ(from: number, to: number): string
  strayCash(shift: number, sum: string): string
}

/** One sentence for each thing that is open, the most urgent first. */
export function leftOpenIn(
  { tills, sales, conflicts, skippedZ, strayCash }: LeftOpen,
  text: Sentences,
  money: (minor: number, currency: string) => string,
): string[] {
  return [
    ...(tills.length > 0 ? [text.tills(tills)] : []),
    ...(sales.length > 0 ? [text.sales([...new Set(sales)])] : []),
    ...(conflicts > 0 ? [text.conflicts(conflicts)] : []),
    ...skippedZ.map(({ from, to }) => text.skippedZ(from, to)),
    ...strayCash.map(own => text.strayCash(own.shift, money(own.amountMinor, own.currency))),
  ]
}

/** `waiting` ends when the tills are started and an admin has decided. `gaps` stay for good. */
export function standingOf(open: LeftOpen | undefined): 'waiting' | 'gaps' | undefined {
  if (!open) return undefined
  if (open.tills.length + open.sales.length + open.conflicts > 0) return 'waiting'
  return open.skippedZ.length + open.strayCash.length > 0 ? 'gaps' : undefined
}
