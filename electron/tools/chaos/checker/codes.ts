import type { HistoryStep } from '../history'
import { livePlaces } from './orders'
import { type ChaosKeyspace, type ChaosViolation, isKind } from './world'

/*
 * When an order sells, spends or refunds a voucher or gift card, the code's balance must change by the same amount in the
 * same revision.
 */

type CodeRecordValue = Record<string, unknown> | undefined
type CodeBalances = Map<string, number>

const listOf = (value: CodeRecordValue, name: string) =>
  Array.isArray(value?.[name]) ? (value[name] as Record<string, unknown>[]) : []

function add(sums: CodeBalances, key: string, by: number): void {
  sums.set(key, (sums.get(key) ?? 0) + by)
}

/** Adds an order's use of each code to `sums`, multiplied by `sign`. Vouchers count in uses, and gift cards in money. */
function addTaken(sums: CodeBalances, value: CodeRecordValue, sign: 1 | -1): void {
  if (livePlaces(value).length > 0)
    for (const { code } of listOf(value, 'discounts')) if (code) add(sums, `voucher:${code}`, sign)
  for (const { method, status, reference, amountMinor } of listOf(value, 'payments'))
    if (method === 'gift' && (status === 'captured' || status === 'pending'))
      add(sums, `gift:${reference}`, sign * Number(amountMinor))
  for (const { kind, code, priceMinor, returnedIn } of listOf(value, 'goods'))
    if (kind === 'gift' && value?.status === 'sold' && !returnedIn)
      add(sums, `gift:${code}`, -sign * Number(priceMinor))
  for (const { method, reference, amountMinor } of listOf(value, 'refunds'))
    if (method === 'gift') add(sums, `gift:${reference}`, -sign * Number(amountMinor))
}

/** `before` and `after` are the store before and after this revision. */
export function codeViolations(
  { revision, changes }: HistoryStep,
  before: ChaosKeyspace,
  after: ChaosKeyspace,
): ChaosViolation[] {
  const taken: CodeBalances = new Map()
  for (const { key } of changes.filter(each => isKind('order', each.key))) {
    addTaken(taken, before.get(key)?.value, -1)
    addTaken(taken, after.get(key)?.value, 1)
  }
  const moved: CodeBalances = new Map()
  for (const { key } of changes) {
    const [was, is] = [before.get(key)?.value, after.get(key)?.value]
    if (isKind('voucher', key) && was) add(moved, key, Number(is?.uses ?? 0) - Number(was.uses))
    if (isKind('gift', key) && (was || is?.orderId))
      add(moved, key, Number(was?.balanceMinor ?? 0) - Number(is?.balanceMinor ?? 0))
  }
  return [...new Set([...taken.keys(), ...moved.keys()])]
    .filter(key => (taken.get(key) ?? 0) !== (moved.get(key) ?? 0))
    .map(key => ({
      rule: 'code-not-moved',
      counts: 'other',
      revision,
      about: `${key} moved by ${moved.get(key) ?? 0}, its orders by ${taken.get(key) ?? 0}`,
    }))
}
