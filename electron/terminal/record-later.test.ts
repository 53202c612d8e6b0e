import { mkdtemp, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, it, onTestFinished, vi } from 'vitest'
import { keptIn } from '../cluster/data-folder'
import { ClusterFailure } from '../cluster/etcd/model'
import { quietLog as log } from '../tools/testing/log'
import type { AuditLog, AuditLogEntry } from './audit-log'
import { recordLater, recordWhatWaits } from './record-later'

const entry = { actor: 'ines', action: 'cluster-make-room', subject: 'terminal:T01' } as AuditLogEntry
const full = new ClusterFailure('refused', 'database space exceeded', 'no-space')

/** A till whose cluster fails with each of these errors in turn, and then accepts records. */
async function tillWith(...failures: ClusterFailure[]) {
  const ownDir = await mkdtemp(join(tmpdir(), 'record-later-'))
  onTestFinished(() => rm(ownDir, { recursive: true, force: true, maxRetries: 5 }))
  const written: AuditLogEntry[] = []
  const administer = async (step: { entry: AuditLogEntry }) => {
    const failure = failures.shift()
    if (failure) throw failure
    written.push(step.entry)
  }
  const { waitingRecords } = keptIn(ownDir)
  return { auditLog: { administer } as unknown as AuditLog, log, waitingRecords, written, failures }
}

it('keeps retrying while the store is full and while its nodes restart', async () => {
  const till = await tillWith(full, new ClusterFailure('unavailable', 'nobody answers'))
  recordLater(till, entry, 20)
  await vi.waitFor(() => expect(till.written).toEqual([entry]), 5_000)
})

it('writes pending records after a restart, and then discards them', async () => {
  const till = await tillWith(full, new ClusterFailure('unavailable', 'the till has closed', 'closed'))
  recordLater(till, entry, 20)
  await vi.waitFor(
    async () => expect([till.failures.length, (await till.waitingRecords.ids()).length]).toEqual([0, 1]),
    5_000,
  )
  expect(till.written).toEqual([])

  await recordWhatWaits(till)
  await vi.waitFor(async () => expect(await till.waitingRecords.ids()).toEqual([]), 5_000)
  expect(till.written).toEqual([entry])
})
