import { expect, it } from 'vitest'
import type { Backup } from '#shared/backups/contract'
import { dataErrorsIn } from './data-errors'

const at = (hour: number) => `2031-05-01T${hour}:00:00.000Z`
const nowMs = Date.parse(at(15))
const backup = (hour: number, violations?: number, ownerId = 'ours') =>
  ({ takenAt: at(hour), ownerId, ...(violations !== undefined && { found: { violations } }) }) as Backup
const kept = (...backups: Backup[]) => ({ backups, ownerId: 'ours' })
const integrityCheck = { at: at(12), found: { values: 2, terminals: 1 } }

it('lists the errors from the latest check, whether an integrity check or a backup verification', () => {
  expect(dataErrorsIn(integrityCheck, kept(backup(11, 0)), nowMs)).toEqual({
    by: 'proof',
    at: at(12),
    count: 3,
  })
  expect(dataErrorsIn(integrityCheck, kept(backup(13, 17)), nowMs)).toEqual({
    by: 'backup',
    at: at(13),
    count: 17,
  })
})

it('is cleared by a later clean check or by a restore', () => {
  expect(dataErrorsIn(integrityCheck, kept(backup(13, 0)), nowMs)).toBeUndefined()
  expect(dataErrorsIn({ ...integrityCheck, found: {} }, kept(backup(11, 17)), nowMs)).toBeUndefined()
  const restored = { at: at(13), by: 'mira', terminalId: 'T01', takenAt: at(10) }
  expect(dataErrorsIn(integrityCheck, { ...kept(), restored }, nowMs)).toBeUndefined()
})

it('is not cleared by an unverified backup or by another venue’s backup', () => {
  expect(dataErrorsIn(integrityCheck, kept(backup(14), backup(13, 0, 'theirs')), nowMs)).toMatchObject({
    count: 3,
  })
})

it('is not cleared by a backup that is dated in the future', () => {
  expect(dataErrorsIn(integrityCheck, kept(backup(23, 0)), nowMs)).toMatchObject({ count: 3 })
})
