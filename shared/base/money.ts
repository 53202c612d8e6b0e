import { z } from 'zod'
import { currencyDigits, notesMinor } from './currencies'

/** An amount in the currency's smallest unit (cents), never negative. Capped so that sums stay exact integers. */
export const amountMinor = z.number().int().min(0).max(1_000_000_000_000)

/** The price of one ticket, or its fee. Capped so that the total for the largest group is still a valid amount. */
export const priceMinor = amountMinor.max(250_000_000)

/** ISO 4217 code. */
export const currency = z.string().regex(/^[A-Z]{3}$/)

const coinNames: Record<string, string[]> = { GBP: ['p', 'pence'], EUR: ['ct', 'cent', 'cents'] }

/**
 * Parses a typed amount into minor units: `50` is fifty whole units, `7.5` or `7,50` has cents, and `50p` is pence.
 *
 * @returns undefined if the text is not a valid amount in this currency.
 */
export function typedMinor(typed: string, currency: string): number | undefined {
  const [, coins, coin = ''] = /^(\d\d?) ?([a-z]+)$/i.exec(typed) ?? []
  if (coinNames[currency]?.includes(coin.toLowerCase())) return Number(coins)
  const digits = currencyDigits(currency)
  const match = /^(\d{1,9})(?:[.,](\d*))?$/.exec(ungrouped(unsigned(typed, currency)))
  const fraction = match?.[2] ?? ''
  if (!match || fraction.length > digits) return undefined
  const minor = Number(`${match[1]}${fraction.padEnd(digits, '0')}`)
  return amountMinor.safeParse(minor).success ? minor : undefined
}

/** Removes the currency's symbol or code, before or after the amount. */
function unsigned(typed: string, code: string): string {
  const [, before = '', amount = typed, after = ''] = /^(\D*)(\d(?:.*\d)?)(\D*)$/.exec(typed) ?? []
  const sign = (before + after).trim().toUpperCase()
  if (sign === '' || !currency.safeParse(code).success) return typed
  const symbol = currencySymbol(code)
  return [code, symbol, symbol.replace(/^[A-Z]+/, '')].includes(sign) ? amount : typed
}

/** Removes the thousands separators from `1.000,50`, `1,000.50` and `1 000`. `1.000` is ambiguous, so it is left unchanged. */
function ungrouped(typed: string): string {
  const [, whole, mark = '', fraction = ''] =
    /^([1-9]\d{0,2}([.,'’\s])\d{3}(?:\2\d{3})*)((?!\2)[.,]\d*)?$/.exec(typed) ?? []
  return whole === undefined || /^\d+[.,]\d+$/.test(typed) ? typed : whole.replaceAll(mark, '') + fraction
}

/** Like `typedMinor`, for a ticket price. Also returns undefined above the maximum price. */
export function typedPrice(typed: string, currency: string): number | undefined {
  const minor = typedMinor(typed, currency)
  return priceMinor.safeParse(minor).success ? minor : undefined
}

/** Formats an amount so that `typedMinor` can parse it: `7.50`. */
export function amountText(minor: number, code: string): string {
  const digits = currencyDigits(code)
  return (minor / 10 ** digits).toFixed(digits)
}

/** The currency's symbol, such as `€`. */
export function currencySymbol(code: string, locale = 'en'): string {
  const parts = new Intl.NumberFormat(locale, { style: 'currency', currency: code }).formatToParts(0)
  return parts.find(({ type }) => type === 'currency')?.value ?? code
}

const formats = new Map<string, Intl.NumberFormat>()

/** Formats an amount for display: `€68.00`. `short` drops decimals that are zero: `€68`. */
export function formatMoney(
  minor: number,
  code: string,
  style: 'full' | 'short' = 'full',
  locale = 'en',
): string {
  const digits = currencyDigits(code)
  const whole = minor % 10 ** digits === 0
  const shown = style === 'short' && whole ? 0 : digits
  const name = `${locale} ${code} ${shown}`
  let format = formats.get(name)
  if (!format) {
    format = new Intl.NumberFormat(locale, {
      style: 'currency',
      currency: code,
      minimumFractionDigits: shown,
      maximumFractionDigits: shown,
      signDisplay: 'negative',
    })
    formats.set(name, format)
  }
  return format.format(minor / 10 ** digits)
}

/**
 * The amounts for the quick tender buttons: up to `count` amounts that a customer is likely to hand over. Each is
 * `totalMinor` rounded up to a banknote. They are in ascending order, and all exceed the total.
 */
export function likelyTenders(totalMinor: number, code: string, count = 3): number[] {
  if (totalMinor <= 0) return []
  const offers = new Set<number>()
  for (const note of notesMinor(code, totalMinor)) {
    const rounded = Math.ceil(totalMinor / note) * note
    if (rounded > totalMinor) offers.add(rounded)
  }
  return [...offers].sort((a, b) => a - b).slice(0, count)
}
