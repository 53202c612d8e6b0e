import { mkdtemp, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, it, onTestFinished } from 'vitest'
import { newId } from '#shared/base/ids'
import { put } from '../../cluster/etcd/txn'
import { keyspace } from '../../data/keyspace'
import { reportLines } from '../../hosts/cli/audit/report'
import { systemClock } from '../../platform/clock'
import { createLostSales } from '../../services/backups/lost-sales'
import { listLost, lostOrder } from '../../services/selling'
import { forgetfulFromNow } from '../../tools/testing/forgetting'
import { closeShift, openShift } from '../../tools/testing/shifts'
import { cash, seats, startTerminal } from '../../tools/testing/terminal'
import { openSmallVenue } from '../../tools/testing/venue'
import { workerCluster } from '../../tools/testing/worker-cluster'
import { auditKeyspace } from './audit-keyspace'

it('reports unresolved conflicts, a skipped Z number, and cash whose shift does not exist', async () => {
  const cluster = await workerCluster()
  const keys = cluster.connection(cluster.freshNamespace())
  await openSmallVenue(keys)
  const dataDir = await mkdtemp(join(tmpdir(), 'box-office-left-open-'))
  onTestFinished(() => rm(dataDir, { recursive: true, force: true }))
  const start = () => startTerminal(cluster, { namespace: keys.namespace, dataDir })
  const report = async () => reportLines(await auditKeyspace(keys)).join('\n')
  const forget = await forgetfulFromNow(keys)
  const orderId = newId()
  async function workOneShift() {
    await using till = await start()
    const shift = await openShift(till, 1, 0)
    const { order } = await till.selling.sellAtOnce(till.seller, {
      orderId,
      wanted: seats(0),
      expectedMinor: 40_00,
      payments: cash(40_00),
    })
    await closeShift(till, shift, { EUR: 40_00 })
    return order
  }
  const sold = await workOneShift()
  expect(await report()).toContain('All checks passed')
  await forget()

  await using till = await start()
  await listLost(till, lostOrder(sold))
  expect(await report()).toContain('Order T01-000001 is waiting for a decision')
  await createLostSales({ ...till, terminalId: till.id, clock: systemClock }).bringBack(
    { username: 'chief' },
    { operationId: newId(), terminalId: till.id, lostId: orderId },
  )
  await expect
    .poll(report)
    .toMatch(/No violations were found.*Z report 1 is missing.*€40.00 in cash belongs to shift 1,/s)

  const conflict = { changeId: newId(), at: '2026-01-01T12:00:00.000Z', topic: 'event' as const, locks: [] }
  await keys.txn({
    compare: [],
    success: [put(keyspace.conflict.key(conflict.changeId), keyspace.conflict.encode(conflict))],
  })
  expect(await report()).toContain('1 lost change is waiting for a decision')
})
