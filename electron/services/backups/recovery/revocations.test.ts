import { expect, it } from 'vitest'
import { keyspace, type StoredTerminal } from '../../../data/keyspace'
import { valuesOf } from '../changes/change'
import { keepingRevocations } from './revocations'

const { terminal } = keyspace
const at = '2026-11-20T12:00:00.000Z'
const key = terminal.key('T03')
const ticketKey = { publicKey: 'stolen', since: at }
const till = { terminalId: 'T03', name: 'Bar', enrolledAt: at, folder: '', ticketKeys: [ticketKey] }
const revoked = { ...till, name: 'Old bar', ticketKeys: [{ ...ticketKey, revokedAt: at }] }

function replayed(journalled: StoredTerminal, stored: StoredTerminal, isNewest: boolean) {
  const kv = {
    key,
    value: terminal.encode(stored),
    modRevision: 2,
    createRevision: 1,
    version: 2,
    leaseId: undefined,
  }
  const writes = keepingRevocations({ key, value: terminal.encode(journalled) }, kv, isNewest)
  return valuesOf({ writes }, terminal)
}

it('keeps a ticket key revoked, whichever version of the till’s record wins', () => {
  const expected = [{ name: 'Bar', ticketKeys: [{ revokedAt: at }] }]
  expect(replayed(revoked, till, false)).toMatchObject(expected)
  expect(replayed(till, revoked, true)).toMatchObject(expected)
})

it('does not replay an outdated record that revokes nothing', () => {
  expect(replayed({ ...till, name: 'Old bar' }, till, false)).toEqual([])
})
