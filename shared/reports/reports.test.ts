import { expect, it } from 'vitest'
import { booksText } from '../languages/en/reports/books'
import { meaningOfColumn, reports } from './reports'

it.each([
  [reports['by-event'].tickets, 'less those returned'],
  [reports['by-hour'].tickets, 'including any that were returned'],
  [reports['by-event'].due, 'Excludes deposits'],
  [reports['due-by-date'].due, 'including deposits'],
  [reports.corrections.tickets, 'this row applies to'],
  [reports.abandoned.tickets, 'this row applies to'],
  [reports.occupancy.sold, 'Seats that were paid for'],
  [reports.orders.at, 'When'],
])('explains column %# by its content, even if it shares a heading', (column, words) => {
  expect(meaningOfColumn(column, booksText)).toContain(words)
})
