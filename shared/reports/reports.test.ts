import { expect, it } from 'vitest'
import { booksText } from '../languages/en/reports/books'
import { meaningOfColumn, reports } from './reports'

it.each([
  [reports['by-event'].tickets, 'less those that came back'],
  [reports['by-hour'].tickets, 'also those that came back'],
  [reports.corrections.tickets, 'this happened to'],
  [reports.abandoned.tickets, 'this happened to'],
  [reports.occupancy.sold, 'Seats that were paid for'],
  [reports.orders.at, 'When'],
])('explains column %# by its content, even if it shares a heading', (column, words) => {
  expect(meaningOfColumn(column, booksText)).toContain(words)
})
