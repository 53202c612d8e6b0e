import { expect, it } from 'vitest'
import { findReports } from '../finder'
import { shownIn } from '../rules/shown'
import { pageAt } from '../views'

it.each(['unpaid', 'owes', 'receivable', 'overdue', 'debtors'])(
  'is the first report found for “%s”',
  typed => {
    expect(findReports(typed)[0]?.path).toBe('/reports/receivables')
  },
)

it('does not inherit a filter that would hide debts', () => {
  expect(pageAt('receivables', {})?.view.opensUnfiltered).toBe(true)
})

it('opens a debt’s order, or the agencies’ statements', () => {
  const { rowLink } = shownIn('receivables', {})
  expect(rowLink?.(['a1', 'Hill School', 'invoice'])).toBe('/orders/a1')
  expect(rowLink?.([null, 'Ticketline', 'agency-sales'])).toBe('/manage/import')
})
