import { dayNumber } from '#shared/base/business-day'
import { lastDayOf } from '#shared/reports/months'
import type { ClosedMonth } from '../../keyspace'
import { closedLines, closedMonths } from '../schema/books'

/** A closed month, with its lines as they were at closing. */
export function monthRows({ month, at, by, books }: ClosedMonth) {
  const lines = books.flatMap(({ report, currency, rows }) =>
    rows.map(([day, account, rate, amount, what, detail, tax, corrects]) => ({
      month,
      report,
      day: dayNumber(String(day)),
      currency,
      account,
      tax_rate: rate ?? undefined,
      amount_minor: amount,
      what,
      detail: detail ?? undefined,
      tax_minor: tax ?? 0,
      corrects: corrects ? dayNumber(String(corrects)) : undefined,
    })),
  )
  const closed = { month, last_day: dayNumber(lastDayOf(month)), closed_at: Date.parse(at), username: by }
  return [
    [closedMonths, [closed]],
    [closedLines, lines],
  ] as const
}
