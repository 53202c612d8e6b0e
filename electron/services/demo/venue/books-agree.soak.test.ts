import { expect, it } from 'vitest'
import { auditKeyspace } from '../../../checks/audit/audit-keyspace'
import { checkFigures } from '../../../checks/report-check'
import { quietLog as log } from '../../../tools/testing/log'
import { workerCluster } from '../../../tools/testing/worker-cluster'
import { loadDemo } from '.'

const moments = [
  ['a Monday just after the doors open, the day after the clocks went forward', '2027-03-29T09:02:00.000Z'],
  ['five past midnight on New Year’s Day', '2027-01-01T00:05:00.000Z'],
  ['a Friday afternoon', '2026-11-20T16:45:00.000Z'],
]

it.each(moments)(
  'the audit and the report check find no errors in a demo dated %s',
  async (_, now) => {
    const connection = (await workerCluster()).connection()
    await loadDemo({ connection, now: Date.parse(now), seed: 1, log })
    const { violations, orders } = await auditKeyspace(connection)
    expect(violations.slice(0, 8)).toEqual([])
    const checked = await checkFigures(connection, log)
    expect(checked.differences.slice(0, 8)).toEqual([])
    expect(checked.orders).toBe(orders)
  },
  300_000,
)
