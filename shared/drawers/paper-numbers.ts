import { z } from 'zod'
import { numberPrefix, numberText } from '../orders/numbers'

/** The number series on printed documents: venue-wide and per till. */
export const venueSeries = ['lastZ', 'lastShift', 'lastMovement', 'lastSettlement'] as const
export const tillSeries = ['lastOrder', 'lastReceipt', 'lastInvoice'] as const
export const paperSeries = z.enum([...venueSeries, ...tillSeries])
export type DocumentSeries = z.infer<typeof paperSeries>

const last = z.number().int().min(0)
export const paperNumbers = z.record(paperSeries, last)
export type DocumentNumbers = z.infer<typeof paperNumbers>
export const somePaperNumbers = z.partialRecord(paperSeries, last)

/** The numbers printed on a Z report: the venue-wide numbers, and each till's numbers keyed by terminal id. */
export const printedNumbers = z.looseObject({
  house: z.record(z.string(), last),
  tills: z.record(z.string(), z.record(z.string(), last)),
})
export type PrintedNumbers = z.infer<typeof printedNumbers>

const kinds = { lastOrder: 'order', lastReceipt: 'receipt', lastInvoice: 'invoice' } as const
const isOfTill = (series: DocumentSeries): series is keyof typeof kinds => series in kinds

export const printedNumber = (terminalId: string, series: keyof typeof kinds, number: number) =>
  numberText(terminalId, kinds[series], number)

/** Parses either the digits or the full printed number. Returns `NaN` for a number from another till or series. */
export function typedNumber(terminalId: string, series: DocumentSeries, typed: string): number {
  const prefix = isOfTill(series) ? numberPrefix(terminalId, kinds[series]) : ''
  const whole = typed.trim().toUpperCase()
  const digits = whole.startsWith(prefix) ? whole.slice(prefix.length) : whole
  return /^\d+$/.test(digits) ? Number(digits) : Number.NaN
}

/** `above-shifts`: each Z report closes a shift, so there cannot be more Z reports than shifts. */
export const wrongNumber = z.looseObject({
  series: paperSeries,
  why: z.enum(['lower', 'absurd', 'above-shifts']),
  known: z.number(),
})
export type WrongNumber = z.infer<typeof wrongNumber>

/** The largest plausible gap in each series. It exceeds what a busy venue would issue in the months since a backup. */
const skipsAtMost: DocumentNumbers = {
  lastZ: 1_000,
  lastShift: 1_000,
  lastMovement: 10_000,
  lastSettlement: 500,
  lastOrder: 100_000,
  lastReceipt: 100_000,
  lastInvoice: 10_000,
}

/** Finds the entered numbers that cannot be the last ones printed. */
export function wrongNumbers(known: DocumentNumbers, paper: DocumentNumbers): WrongNumber[] {
  return paperSeries.options.flatMap((series): WrongNumber[] => {
    const wrong = (why: WrongNumber['why']) => [{ series, why, known: known[series] }]
    const skipped = paper[series] - known[series]
    if (skipped < 0) return wrong('lower')
    if (skipped > skipsAtMost[series]) return wrong('absurd')
    return series === 'lastZ' && skipped > 0 && paper.lastZ > paper.lastShift ? wrong('above-shifts') : []
  })
}
