import { expect, it } from 'vitest'
import type { AuditViolation } from '../../../checks/audit/rule'
import { reportLines } from './report'

const result = {
  revision: 12,
  keys: 1_234,
  seconds: 1.26,
  orders: 1,
  claims: 0,
  baskets: 0,
  numbers: 2,
  records: 1,
  purchases: 0,
  kept: { EUR: 40_00 },
  violations: [],
}

it('reports what was read and that no violations were found', () => {
  expect(reportLines(result)).toEqual([
    expect.stringMatching(/^Read 1,234 keys at revision 12: 1 order, 0 claims, \d+ rules, in 1\.3 s\.$/),
    'Payments less the refunds paid come to €40.00.',
    'All checks passed.',
  ])
})

it('lists violations by rule with their keys, and limits the number shown per rule', () => {
  const violations: AuditViolation[] = [
    ...Array.from({ length: 22 }, (_, n) => ({
      rule: 'capacity' as const,
      keys: [`area:e:${n}`],
      detail: 'too many',
      message: 'too many',
    })),
    {
      rule: 'owner-claim',
      keys: ['order:1', 'claim:e:a:000001'],
      detail: 'there is none',
      message: 'there is none',
    },
  ]
  const lines = reportLines({ ...result, violations })
  expect(lines).toContain('23 violations of 2 rules:')
  expect(lines).toContain('capacity: The number of claims in an area must not exceed its capacity.')
  expect(lines).toContain('  area:e:19: too many')
  expect(lines).not.toContain('  area:e:20: too many')
  expect(lines).toContain('  … and 2 more; --json shows all')
  expect(lines).toContain('  order:1: there is none (see claim:e:a:000001)')
})
