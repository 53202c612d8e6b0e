import type { CardOutcome, DayTotals } from '#shared/cards/card-terminal'
import type { CardTraceMark, Task } from '../driver'
import { failureOf, result } from './codes'
import type { Reply } from './command'
import { type ZvtFields, field, numberIn } from './fields'

/** The order of the sums in an end of day. Each has one byte of count and six of amount, after two receipt numbers. */
const brands = ['girocard', 'JCB', 'Mastercard', 'American Express', 'Visa', 'Diners', 'other']
/** A trace number has six digits, and then begins again. */
const lastTrace = 999_999
const unknown = { is: 'unknown' } as const

/** The terminal's id, a slash, and its number of the receipt. */
const referenceOf = (deviceId: string, receiptNumber: Buffer) =>
  `${deviceId}/${receiptNumber.toString('hex')}`

/** The receipt number in a reference, if this terminal gave it. */
export const receiptNumberIn = (reference: string | undefined, deviceId: string): string | undefined =>
  reference?.match(new RegExp(`^${deviceId}/(\\d{4})$`))?.[1]

/** The result of a command: that of its end, or else that of its status information. */
export const resultOf = ({ code, status }: Reply): number =>
  code || (status.get(field.result)?.[0] ?? result.ok)

/** What a command's reply says about its task. */
export function outcomeOf(task: Task, deviceId: string, reply: Reply): CardOutcome {
  const code = resultOf(reply)
  const isApproved = reply.status.get(field.result)?.[0] === result.ok
  // An approval that ends with an abort, or a completion without an approval, says nothing certain.
  if (isApproved !== (code === result.ok)) return unknown
  return isApproved ? doneOf(task, deviceId, reply.status) : failureOf(code)
}

/**
 * What the terminal's last transaction says about a task whose answer was lost. It is the task only if it is the very
 * next one after `before`, so that neither the payment of the customer before nor a reversal is taken for it.
 */
export function outcomeSince(task: Task, before: CardTraceMark, now: CardTraceMark, last: ZvtFields): CardOutcome {
  if (before.deviceId !== now.deviceId || before.trace === undefined) return unknown
  if (now.trace === before.trace) return { is: 'not-done', why: 'lost' }
  const code = last.get(field.result)?.[0]
  if (now.trace !== (before.trace % lastTrace) + 1 || code === undefined) return unknown
  if (code !== result.ok) return failureOf(code)
  const isOwn =
    task.does === 'close-day' ? last.has(field.totals) : numberIn(last.get(field.amount)) === task.amountMinor
  return isOwn ? doneOf(task, now.deviceId, last) : unknown
}

function doneOf(task: Task, deviceId: string, status: ZvtFields): CardOutcome {
  const amountMinor = numberIn(status.get(field.amount))
  if (task.does === 'close-day')
    return {
      is: 'done',
      deviceId,
      ...(amountMinor !== undefined && { totals: totalsOf(amountMinor, status) }),
    }
  // A card may cover only a part. More than the amount is a tip, which is not the till's.
  if (amountMinor !== undefined && amountMinor < task.amountMinor) return unknown
  const receiptNumber = status.get(field.receiptNumber)
  // A hidden digit is an E, and an F fills the last byte.
  const cardLastFour = /(\d{4})f?$/.exec(status.get(field.cardNumber)?.toString('hex') ?? '')?.[1]
  return {
    is: 'done',
    ...(receiptNumber && { reference: referenceOf(deviceId, receiptNumber) }),
    ...(cardLastFour && { cardLastFour }),
  }
}

function totalsOf(totalMinor: number, status: ZvtFields): DayTotals {
  const sums = status.get(field.totals)?.subarray(4)
  const all = brands.map((brand, n) => ({
    brand,
    count: sums?.[n * 7] ?? 0,
    totalMinor: numberIn(sums?.subarray(n * 7 + 1, n * 7 + 7)) ?? 0,
  }))
  return { totalMinor, brands: all.filter(({ count }) => count > 0) }
}
