import { currencyDigits } from '../base/currencies'

/** The notes and coins in use, in whole units. */
const pieces: Record<string, readonly number[]> = {
  AUD: [100, 50, 20, 10, 5, 2, 1, 0.5, 0.2, 0.1, 0.05],
  CAD: [100, 50, 20, 10, 5, 2, 1, 0.25, 0.1, 0.05],
  CHF: [1_000, 200, 100, 50, 20, 10, 5, 2, 1, 0.5, 0.2, 0.1, 0.05],
  CZK: [5_000, 2_000, 1_000, 500, 200, 100, 50, 20, 10, 5, 2, 1],
  DKK: [500, 200, 100, 50, 20, 10, 5, 2, 1, 0.5],
  EUR: [500, 200, 100, 50, 20, 10, 5, 2, 1, 0.5, 0.2, 0.1, 0.05, 0.02, 0.01],
  GBP: [50, 20, 10, 5, 2, 1, 0.5, 0.2, 0.1, 0.05, 0.02, 0.01],
  HUF: [20_000, 10_000, 5_000, 2_000, 1_000, 500, 200, 100, 50, 20, 10, 5],
  JPY: [10_000, 5_000, 2_000, 1_000, 500, 100, 50, 10, 5, 1],
  NOK: [1_000, 500, 200, 100, 50, 20, 10, 5, 1],
  NZD: [100, 50, 20, 10, 5, 2, 1, 0.5, 0.2, 0.1],
  PLN: [500, 200, 100, 50, 20, 10, 5, 2, 1, 0.5, 0.2, 0.1, 0.05, 0.02, 0.01],
  SEK: [1_000, 500, 200, 100, 50, 20, 10, 5, 2, 1],
  USD: [100, 50, 20, 10, 5, 2, 1, 0.5, 0.25, 0.1, 0.05, 0.01],
}

/** A currency's notes and coins in minor units, largest first. If empty, cash is counted as a single total. */
export const piecesOf = (currency: string): number[] =>
  (pieces[currency] ?? []).map(value => Math.round(value * 10 ** currencyDigits(currency)))

/** The smallest note and the largest common one, in whole units. */
const notes: Record<string, readonly [smallest: number, usual: number]> = {
  AUD: [5, 100],
  CAD: [5, 100],
  CHF: [10, 200],
  CZK: [100, 2_000],
  DKK: [50, 500],
  EUR: [5, 100],
  GBP: [5, 50],
  HUF: [500, 20_000],
  JPY: [1_000, 10_000],
  NOK: [50, 500],
  NZD: [5, 100],
  PLN: [10, 200],
  SEK: [20, 500],
  USD: [1, 100],
}

export function kindOfPiece(valueMinor: number, currency: string): 'coin' | 'note' | 'rare-note' {
  const [smallest = 0, usual = 0] = notes[currency] ?? []
  const value = valueMinor / 10 ** currencyDigits(currency)
  return value < smallest ? 'coin' : value > usual ? 'rare-note' : 'note'
}
