import {
  type ColumnMapping,
  type ColumnSamples,
  isDay,
  isSum,
  mostAre,
  periodIn,
  plain,
  samplesOf,
} from '../column-looks'
import { dayIn, isNamedDay, isPeriod, lastDayOf } from '../dates'
import { headingsOf } from '../fields'

export function refineGiftCards(table: ColumnSamples, match: ColumnMapping): void {
  const headings = table.headings.map(plain)
  for (const [n, field] of match.entries()) {
    const samples = samplesOf(table, n)
    // `To` may be the recipient, `No.` a row number, and `Sold` the card's value.
    if (headings[n] === 'to' && !samples.some(cell => /\d/.test(cell))) match[n] = ''
    if (/^(no|nr|number)$/.test(headings[n] ?? '') && match.lastIndexOf('code') > n) match[n] = ''
    if (field === 'issuedAt' && !match.includes('value') && mostAre(samples, isSum)) match[n] = 'value'
  }
  // If there are balances for several dates, use the latest.
  const dated = table.headings.flatMap((heading, n) => {
    const cell =
      /^(?:bal(?:ance)?|guthaben|saldo)(?: as)?(?: (?:at|on|of|am))?[ (]+(.+?)\)?$/i.exec(heading)?.[1] ?? ''
    const day = dayIn(cell, 'day-first') ?? dayIn(cell, 'month-first') ?? lastDayOf(cell)
    return day ? { n, day } : []
  })
  const [latest, ...earlier] = dated.sort((one, other) => other.day.localeCompare(one.day))
  if (latest && match.every((field, n) => field !== 'balance' || dated.some(column => column.n === n))) {
    match[latest.n] = 'balance'
    for (const { n } of earlier) match[n] = ''
  }
  // Cards are scanned at the counter, so prefer the barcode to the card number.
  const barcodeAt = headings.findIndex(
    (heading, n) =>
      headingsOf.tickets.barcode.test(heading) &&
      table.rows.every(({ cells }) => cells[n] || !cells[match.indexOf('code')]),
  )
  if (barcodeAt >= 0 && match.includes('code')) {
    match[match.indexOf('code')] = ''
    match[barcodeAt] = 'code'
  }
  // The issue date is only read if the expiry is relative to it or has no year.
  const hasPeriods = match.includes('until')
    ? match.some(
        (field, n) =>
          field === 'until' && samplesOf(table, n).some(cell => isPeriod(cell) || isNamedDay(cell)),
      )
    : periodIn(table.titles ?? [])
  for (const [n, field] of match.entries())
    if (field === 'issuedAt' && !(hasPeriods && samplesOf(table, n).some(isDay))) match[n] = ''
}
