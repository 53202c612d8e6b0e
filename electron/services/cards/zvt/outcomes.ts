import type { CardOutcome, DayTotals } from '#shared/cards/card-terminal'
import type { CardTraceMark, Task } from '../driver'
import { failureOf, result } from './codes'
import type { Reply } from './command'
import { field, numberIn, type ZvtFields } from './fields'

/** The order of the end-of-day totals. They come after two receipt numbers. Each has a one-byte count and a six-byte amount. */
const brands = ['girocard', 'JCB', 'Mastercard', 'American Express', 'Visa', 'Diners', 'other']
/** Trace numbers have six digits and wrap around. */
const lastTrace = 999_999
const unknown = { is: 'unknown' } as const

/** The terminal's id, a slash, and the terminal's receipt number. */
const referenceOf = (deviceId: string, receiptNumber: Buffer) =>
  `${deviceId}/${receiptNumber.toString('hex')}`

/** The receipt number in a reference, if this terminal issued the reference. */
export const receiptNumberIn = (reference: string | undefined, deviceId: string): string | undefined =>
  reference?.match(new RegExp(`^${deviceId}/(\\d{4})$`))?.[1]

/** A command's result code, taken from its final message or, failing that, from its status information. */
export const resultOf = ({ code, status }: Reply): number =>
  code || (status.get(field.result)?.[0] ?? result.ok)

/** Derives a task's outcome from the command's reply. */
export function outcomeOf(task: Task, deviceId: string, reply: Reply): CardOutcome {
  const code = resultOf(reply)
  const isApproved = reply.status.get(field.result)?.[0] === result.ok
  // An approval followed by an abort, or a completion without an approval, is inconclusive.
  if (isApproved !== (code === result.ok)) return unknown
  return isApproved ? doneOf(task, deviceId, reply.status) : failureOf(code)
}

/**
 * Uses the terminal's last transaction to work out the outcome of a task whose response was lost. The transaction matches
 * only if it immediately follows `before`, so that a reversal or the previous customer's payment is never mistaken for
 * the task.
 */
export function outcomeSince(
  task: Task,
  before: CardTraceMark,
  now: CardTraceMark,
  last: ZvtFields,
): CardOutcome {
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
  // A card might cover only part of the amount. Anything above the amount is a tip, which the till does not record.
  if (amountMinor !== undefined && amountMinor < task.amountMinor) return unknown
  const receiptNumber = status.get(field.receiptNumber)
  // Masked digits appear as E, and the last byte is padded with F.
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
