import { expect, it } from 'vitest'
import type { Backup } from '#shared/backups/contract'
import { dataErrorsIn } from './data-errors'

const at = (hour: number) => `2031-05-01T${hour}:00:00.000Z`
const backup = (hour: number, violations?: number, ownerId = 'ours') =>
  ({ takenAt: at(hour), ownerId, ...(violations !== undefined && { found: { violations } }) }) as Backup
const kept = (...backups: Backup[]) => ({ backups, ownerId: 'ours' })
const integrityCheck = { at: at(12), found: { values: 2, terminals: 1 } }

it('names the errors of the latest check, be it the proof or a backup', () => {
  expect(dataErrorsIn(integrityCheck, kept(backup(11, 0)))).toEqual({ by: 'proof', at: at(12), count: 3 })
  expect(dataErrorsIn(integrityCheck, kept(backup(13, 17)))).toEqual({ by: 'backup', at: at(13), count: 17 })
})

it('ends with a later check that finds nothing, or with a restore', () => {
  expect(dataErrorsIn(integrityCheck, kept(backup(13, 0)))).toBeUndefined()
  expect(dataErrorsIn({ ...integrityCheck, found: {} }, kept(backup(11, 17)))).toBeUndefined()
  const restored = { at: at(13), by: 'mira', terminalId: 'T01', takenAt: at(10) }
  expect(dataErrorsIn(integrityCheck, { ...kept(), restored })).toBeUndefined()
})

it('does not end with a backup that was not checked, or is another venue’s', () => {
  expect(dataErrorsIn(integrityCheck, kept(backup(14), backup(13, 0, 'theirs')))).toMatchObject({ count: 3 })
})
