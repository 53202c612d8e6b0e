import { z } from 'zod'
import { id, nameId } from '../base/ids'
import { currency } from '../base/money'
import { type CardDay, cardDay } from '../cards/card-terminal'
import { instant } from '../events/event'
import { amountOf, merged, tallied, totalOf, turnoverMinor } from './figures'
import { type Movement, movedInto, movementKind } from './movement'
import { printedNumbers } from './paper-numbers'
import { figures, type Posting, tally } from './posting'
import { cashSums, type Shift, shift } from './shift'

const signed = z.number().int()

/** A shift's figures in one currency. */
const section = figures.extend({
  currency,
  /** Each seller's sales and steps, and their turnover. */
  sellers: z.array(tally.extend({ username: z.string() })),
  /** A negative amount means that cash left the drawer. */
  movements: z.array(tally.extend({ kind: movementKind })),
  /** All voids, whether already refunded or not. */
  voids: tally.optional(),
  /** The invoices issued. They do not count as money received. */
  invoices: tally.optional(),
  /** Each cash withdrawal with its reason. Reversals are positive. */
  cashOut: z.array(z.looseObject({ reason: z.string(), amountMinor: signed })).optional(),
  /**
   * The sum of the float, the cash in `money`, and the movements. Absent in a cashier's X report, because cashiers do
   * blind counts.
   */
  expectedMinor: signed.optional(),
})
export type ShiftReportSection = z.infer<typeof section>

/** A shift's activity at one till. */
const tillPart = z.looseObject({
  terminalId: id,
  /** The first and last receipt numbers. */
  receipts: z.tuple([signed, signed]).optional(),
  /** The till's turnover since its first posting, by currency. */
  running: z.record(currency, signed),
  /** The part of `running` that comes from cancelled performances, and is left out of the printed total. */
  cancelled: z.record(currency, signed).optional(),
  /** The turnover of this till's sales that were recovered after a restore. It is in no till's running total. */
  recovered: z.record(currency, signed).optional(),
  /**
   * The hash of the audit record for the till's last posting, which seals all earlier records. Empty if all the postings
   * were recovered by other tills.
   */
  hash: z.string(),
})

/** The figures of an X or a Z report. */
export const shiftReport = z.looseObject({
  /** The shift's own currency comes first. */
  sections: z.array(section),
  tills: z.array(tillPart),
  /** How often the drawer was opened without a sale. */
  openings: signed,
})
export type ShiftReport = z.infer<typeof shiftReport>

/** A closed shift with its Z report. Only `approved` is added later. */
export const closing = z.looseObject({
  /** The number of the Z report. */
  z: z.number().int().min(1),
  shift,
  report: shiftReport,
  /** The cluster revision at which the report was calculated. */
  revision: signed,
  at: instant,
  by: nameId,
  terminalId: id,
  /** The cash left in the drawer. The remainder went to the safe. */
  rest: cashSums,
  /** The end-of-day records for the shift's business day, from the card terminals at its tills. */
  cardDays: z.array(cardDay).optional(),
  /** The last numbers issued, including this report's. They may be needed after a restore. */
  lastNumbers: printedNumbers.optional(),
  /** For a report that was rebuilt after a restore: the venue's last Z number at that time. */
  rebuiltAfterZ: signed.optional(),
  version: z.string().optional(),
  previousHash: z.string(),
  /** Seals the fields above. */
  hash: z.string(),
  /** An explanation of any difference, entered at closing. */
  note: z.string().max(300).optional(),
  /** The names of each event and its price types at closing, keyed by id. */
  labels: z.record(id, z.looseObject({ name: z.string(), start: instant, prices: z.record(id, z.string()) })),
  approved: z.looseObject({ at: instant, by: nameId }).optional(),
})
export type Closing = z.infer<typeof closing>

/** A posting with additional fields from its audit record. */
export interface OrderPosting {
  posting: Posting
  terminalId: string
  actor: string
  orderId: string
  orderNumber: string
  action?: string
  at?: string
  hash: string
}

/** Everything that happened in a shift. Each till's postings are in chronological order. */
export interface ShiftRecords {
  posted: readonly OrderPosting[]
  movements: readonly Movement[]
  openings: number
  invoices?: readonly { currency: string; amountMinor: number }[]
}

/** Totals a shift. The same records always produce the same report. */
export function reportOf(
  of: Shift,
  { posted, movements, openings, invoices = [] }: ShiftRecords,
): ShiftReport {
  const used = [...posted.map(({ posting }) => posting), ...movements].map(entry => entry.currency)
  const currencies = new Set([of.currency, ...[...Object.keys(of.float), ...used].sort()])
  const sections = [...currencies].map(code =>
    sectionOf(
      of,
      code,
      posted.filter(({ posting }) => posting.currency === code),
      movements.filter(movement => movement.currency === code),
      invoices.filter(invoice => invoice.currency === code),
    ),
  )
  return { sections, tills: tillsOf(posted), openings }
}

function sectionOf(
  of: Shift,
  code: string,
  posted: OrderPosting[],
  movements: Movement[],
  invoices: { amountMinor: number }[],
): ShiftReportSection {
  const total = totalOf(posted.map(({ posting }) => posting))
  const sold = posted.map(entry => ({
    username: entry.actor,
    count: 1,
    amountMinor: turnoverMinor(entry.posting),
  }))
  const moved = movements.map(movement => ({
    kind: movement.kind,
    count: 1,
    amountMinor: movedInto(of.number, movement),
  }))
  const cashMinor = amountOf(total.money.filter(({ method }) => method === 'cash'))
  const voids = posted.flatMap(entry =>
    entry.action === 'void' ? { amountMinor: turnoverMinor(entry.posting) } : [],
  )
  const cashOut = movements
    .filter(({ kind }) => kind === 'petty-cash')
    .map(movement => ({ reason: movement.reason, amountMinor: movedInto(of.number, movement) }))
  const tallyOf = (rows: { amountMinor: number }[]) => ({ count: rows.length, amountMinor: amountOf(rows) })
  return {
    ...total,
    ...(voids.length > 0 && { voids: tallyOf(voids) }),
    ...(invoices.length > 0 && { invoices: tallyOf(invoices) }),
    ...(cashOut.length > 0 && { cashOut }),
    currency: code,
    sellers: merged(sold, tallied, ({ username }) => username),
    movements: merged(moved, tallied, ({ kind, amountMinor }) => `${kind} ${amountMinor < 0}`),
    expectedMinor: (of.float[code] ?? 0) + cashMinor + amountOf(moved),
  }
}

function tillsOf(posted: readonly OrderPosting[]): ShiftReport['tills'] {
  const tills = new Map<string, ShiftReport['tills'][number]>()
  const partOf = (terminalId: string) => {
    const till = tills.get(terminalId) ?? { terminalId, running: {}, hash: '' }
    tills.set(terminalId, till)
    return till
  }
  for (const { terminalId, posting, hash } of posted) {
    const { currency, origin, cancelledMinor } = posting
    if (origin?.isOutsideTotal) {
      const seller = partOf(origin.receipts[0]?.terminalId ?? terminalId)
      const recoveredMinor = (seller.recovered?.[currency] ?? 0) + turnoverMinor(posting)
      seller.recovered = { ...seller.recovered, [currency]: recoveredMinor }
    } else {
      const till = partOf(terminalId)
      till.hash = hash
      till.running[currency] = posting.runningMinor
      if (cancelledMinor) till.cancelled = { ...till.cancelled, [currency]: cancelledMinor }
    }
    for (const given of origin?.receipts ?? [{ terminalId, receipt: posting.receipt }]) {
      if (given.receipt === undefined) continue
      const giver = partOf(given.terminalId)
      const numbers = [given.receipt, ...(giver.receipts ?? [])]
      giver.receipts = [Math.min(...numbers), Math.max(...numbers)]
    }
  }
  return [...tills.values()].sort((one, other) => (one.terminalId < other.terminalId ? -1 : 1))
}

/** The end-of-day records of the card terminals at a shift's tills. */
export const cardDaysOf = ({ day, stints }: Shift, all: readonly CardDay[]): CardDay[] =>
  all.filter(
    cardDay => cardDay.day === day && stints.some(({ terminalId }) => terminalId === cardDay.terminalId),
  )

/** The report without the expected cash. */
export const blinded = (report: ShiftReport): ShiftReport => ({
  ...report,
  sections: report.sections.map(({ expectedMinor: _hidden, money, ...shown }) => ({
    ...shown,
    money: money.filter(({ method }) => method !== 'cash'),
  })),
})

/** The cash in the last count minus the expected cash. Negative if the drawer is short. */
export const differenceMinor = (
  { counts }: Shift,
  { currency: code, expectedMinor = 0 }: ShiftReportSection,
): number => (counts.at(-1)?.cash[code] ?? 0) - expectedMinor
