import { type ColumnSamples, isDay, isSum, type ColumnMapping, mostAre, periodIn, plain, samplesOf } from '../column-looks'
import { dayIn, isNamedDay, isPeriod, lastDayOf } from '../dates'
import { headingsOf } from '../fields'

export function refineGiftCards(table: ColumnSamples, match: ColumnMapping): void {
  const headings = table.headings.map(plain)
  for (const [n, field] of match.entries()) {
    const samples = samplesOf(table, n)
    // `To` may be whom it is for, `No.` may count the rows, and `Sold` may be its value.
    if (headings[n] === 'to' && !samples.some(cell => /\d/.test(cell))) match[n] = ''
    if (/^(no|nr|number)$/.test(headings[n] ?? '') && match.lastIndexOf('code') > n) match[n] = ''
    if (field === 'issuedAt' && !match.includes('value') && mostAre(samples, isSum)) match[n] = 'value'
  }
  // Of balances on several days, the latest counts.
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
  // The counter scans a card, so its barcode counts before its number.
  const barcodeAt = headings.findIndex(
    (heading, n) =>
      headingsOf.tickets.barcode.test(heading) &&
      table.rows.every(({ cells }) => cells[n] || !cells[match.indexOf('code')]),
  )
  if (barcodeAt >= 0 && match.includes('code')) {
    match[match.indexOf('code')] = ''
    match[barcodeAt] = 'code'
  }
  // The day of issue is read only where a card's end counts from it, or has no year.
  const hasPeriods = match.includes('until')
    ? match.some(
        (field, n) =>
          field === 'until' && samplesOf(table, n).some(cell => isPeriod(cell) || isNamedDay(cell)),
      )
    : periodIn(table.titles ?? [])
  for (const [n, field] of match.entries())
    if (field === 'issuedAt' && !(hasPeriods && samplesOf(table, n).some(isDay))) match[n] = ''
}
