import { expect, it } from 'vitest'
import { keepsOrigin } from './order-origin'

const list = '/reports/first-visits?productionId=tram'

it.each([
  [list, '/customers/of/ruth', true],
  ['/customers/of/ruth', '/orders/A-1', true],
  ['/orders/A-1', '/reports', true],
  ['/reports', list, true],
  [list, '/reports', false],
  ['/customers/of/ruth', '/customers', false],
])('navigating from %s to %s keeps the back link to a report: %s', (from, to, isKept) => {
  expect(keepsOrigin(list, from, to)).toBe(isKept)
})
