import { joined } from '../../base/folded'
import type { Entry } from '../entries'
import { type Reading, Rejection } from './reading'
import { isSpoiled, type Reader, type Row } from './row'

type CodeRow = Row<'gift-cards'> | Row<'vouchers'>

const withdrawn = /^(cancel+ed|void(ed)?|disabled|inactive|blocked|deleted|storniert|gesperrt|inaktiv)$/

/**
 * Reads the codes of one file. A code stays as it was printed, so `0004711` and `4711` are two.
 * @param read gives the entry of a row, without its code
 */
function withCodes<R extends CodeRow, Rest extends { until?: string | undefined }>(
  reading: Reading,
  codes: readonly string[],
  read: (row: R, code: string) => Rest | undefined,
) {
  const lengths = codes.filter(code => /^\d+$/.test(code)).map(code => code.length)
  const longest = lengths.reduce((most, own) => Math.max(most, own), 0)
  const mayLackZeros =
    codes.some(code => /^0\d+$/.test(code)) ||
    lengths.filter(own => own === longest).length > lengths.length / 2
  const written = new Set(codes)
  const seen = new Map<string, string>()
  return (row: R) => {
    let code = row.text('code')
    if (!code || !joined(code)) throw new Rejection('no-code')
    // A spreadsheet has made a date of `1-2`.
    if (isSpoiled(code) || /^\d{4}-\d\d-\d\d(T|$)|^\d\d?[-. ]+\p{Lu}\p{Ll}{2}$/u.test(code))
      throw new Rejection('spoiled', code)
    const padded = code.padStart(longest, '0')
    const isShort = mayLackZeros && /^[1-9]\d*$/.test(code) && padded !== code
    if (isShort && reading.ask('lost-zeros', code) === 'pad' && !written.has(padded)) code = padded
    const rest = read(row, code)
    if (!rest || withdrawn.test(joined(row.text('status') ?? ''))) return void reading.ask('unusable', code)
    const hasEnded = rest.until !== undefined && Date.parse(rest.until) <= reading.house.nowMs
    if (hasEnded && reading.ask('ended', code) === 'leave-out') return undefined
    const [earlier, values] = [seen.get(joined(code)), JSON.stringify(rest)]
    if (earlier === values) return void reading.ask('twice', code)
    if (earlier) throw new Rejection('other-values', code)
    seen.set(joined(code), values)
    // What has ended comes in only to be used.
    return { code, ...rest, ...(hasEnded && { until: undefined }) }
  }
}

const lastMinute = '23:59'

export const giftCardReader: Reader<'gift-cards', Entry<'gift-cards'>> = {
  dates: ['until'],
  sums: ['balance', 'value'],
  begin: (reading, column) =>
    withCodes(reading, column('code'), (row: Row<'gift-cards'>) => {
      const field = row.has('balance') ? 'balance' : 'value'
      const currency = row.currency(row.text(field))
      const balanceMinor = row.minor(field, currency)
      if (balanceMinor === undefined) throw new Rejection('sum')
      const until = row.instant(row.text('until'), lastMinute)
      return row.flag('isTest') ? undefined : { balanceMinor, currency, until }
    }),
}

export const voucherReader: Reader<'vouchers', Entry<'vouchers'>> = {
  dates: ['from', 'until'],
  begin: (reading, column) =>
    withCodes(reading, column('code'), (row: Row<'vouchers'>, code) => {
      const most = row.count('maxUses')
      const maxUses = most && most - (row.count('uses') ?? 0)
      if (most && (maxUses ?? 0) <= 0) return undefined
      return {
        name: row.text('name') ?? code,
        discount: discountIn(row, reading),
        maxUses: maxUses || undefined,
        from: row.instant(row.text('from'), '00:00'),
        until: row.instant(row.text('until'), lastMinute),
      }
    }),
}

function discountIn(row: Row<'vouchers'>, reading: Reading): Entry<'vouchers'>['discount'] {
  const { currency } = reading.house
  const field = (['percent', 'setPrice', 'discount'] as const).find(own => row.text(own))
  const cell = field && row.text(field)
  if (!field || !cell) throw new Rejection('sum')
  const mode = field === 'discount' ? joined(row.text('mode') ?? '') : field.toLowerCase()
  const isPlain = !/percent|prozent|set|fixed|amount|subtract|betrag/.test(mode) && /^[\d.,]+$/.test(cell)
  if (
    cell.includes('%') ||
    /percent|prozent/.test(mode) ||
    (isPlain && reading.ask('plain-discount', cell) === 'percent')
  ) {
    const percent = /^(\d{1,3}(?:[.,]\d\d?)?) ?%?$/.exec(cell)?.[1]
    if (!percent) throw new Rejection('sum', cell)
    return { kind: 'percentage', basisPoints: Math.round(100 * Number(percent.replace(',', '.'))) }
  }
  const minor = row.minor(field, currency) ?? 0
  return /^set/.test(mode) ? { kind: 'set-price', priceMinor: minor } : { kind: 'amount', amountMinor: minor }
}
