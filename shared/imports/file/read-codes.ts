import { joined } from '../../base/folded'
import type { Entry } from '../entries'
import { printedCodes } from './printed-codes'
import { type Reading, Rejection } from './reading'
import type { Reader, Row } from './row'

type CodeRow = Row<'gift-cards'> | Row<'vouchers'>

const withdrawn =
  /^(cancel+ed|void(ed)?|disabled|inactive|blocked|deleted|expired|lost|stolen|storniert|gesperrt|inaktiv|abgelaufen)$/
const valid =
  /^(active|valid|issued|enabled|open|unused|(part(ial)?ly)?(used|redeemed)|aktiv|gultig|offen|(teil)?eingelost)$/

function isWithdrawn(row: CodeRow, reading: Reading): boolean {
  const about = row.text('status')
  if (!about || valid.test(joined(about))) return false
  return (
    withdrawn.test(joined(about)) || reading.askAbout('code-status', '', { about }).answer === 'cancelled'
  )
}

/** @param read gives the entry of a row, without its code */
function withCodes<R extends CodeRow, Rest extends { until?: string | undefined }>(
  reading: Reading,
  codes: readonly string[],
  read: (row: R, code: string) => Rest | undefined,
) {
  const asPrinted = printedCodes(reading, codes)
  const seen = new Map<string, string>()
  return (row: R) => {
    const cell = row.text('code')
    if (!cell || !joined(cell)) throw new Rejection('no-code')
    const code = asPrinted(cell)
    const rest = read(row, code)
    if (!rest) return void reading.ask('unusable', code)
    if (isWithdrawn(row, reading)) {
      reading.ask('withdrawn', code)
      return { code, ...rest, isCancelled: true as const }
    }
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
