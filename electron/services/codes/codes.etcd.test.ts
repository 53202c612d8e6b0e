import { beforeAll, beforeEach, expect, it } from 'vitest'
import { newId } from '#shared/base/ids'
import type { VoucherSettings } from '#shared/codes/contract'
import type { Connection } from '../../cluster/etcd/model'
import { put } from '../../cluster/etcd/txn'
import { keyspace } from '../../data/keyspace'
import { systemClock } from '../../platform/clock'
import { createAuditLog } from '../../terminal/audit-log'
import type { TestCluster } from '../../tools/testing/cluster'
import { workerCluster } from '../../tools/testing/worker-cluster'
import { type Codes, createCodes } from './service'

let cluster: TestCluster
let connection: Connection
let codes: Codes
const manager = { username: 'mira', name: 'Mira', role: 'manager' as const }
const isSigned = () => false
const half = { name: 'Half', discount: { kind: 'percentage' as const, basisPoints: 5_000 } }
/** A request that creates a voucher, or edits one whose previous settings are `seen`. */
const said = (code: string, wanted: VoucherSettings, seen?: VoucherSettings) => ({
  operationId: newId(),
  code,
  wanted,
  ...(seen && { seen }),
})
const listedVoucher = async (code: string) =>
  (await codes.vouchers({ startsWith: code, limit: 1 })).vouchers[0]

beforeAll(async () => {
  cluster = await workerCluster()
})
beforeEach(() => {
  connection = cluster.connection()
  const auditLog = createAuditLog({ connection, terminalId: 'T01', clock: systemClock })
  codes = createCodes({ connection, auditLog, isSigned })
})

it('issues a gift card once, and records who issued it', async () => {
  const gift = { operationId: newId(), code: 'G1', amountMinor: 50_00, currency: 'EUR' }
  await codes.issueGift(manager, gift)
  await expect(
    codes.issueGift(manager, { ...gift, operationId: newId(), amountMinor: 1 }),
  ).rejects.toMatchObject({
    code: 'CODE_TAKEN',
  })
  expect(await codes.gift({ code: 'G1' })).toMatchObject({
    code: 'G1',
    balanceMinor: 50_00,
    issuedMinor: 50_00,
  })
  const record = await connection.get(keyspace.audit.key('T01', '0000000001'))
  expect(record && keyspace.audit.read(record)).toMatchObject({ actor: 'mira', action: 'gift-issued' })
})

it('issues one card and saves a voucher once, however often the step is retried', async () => {
  const gift = { operationId: newId(), code: 'G2', amountMinor: 50_00, currency: 'EUR' }
  await Promise.all([codes.issueGift(manager, gift), codes.issueGift(manager, gift)])
  // Retry at another till, as if this till's response had been lost.
  const auditLog = createAuditLog({ connection, terminalId: 'T02', clock: systemClock })
  const other = createCodes({ connection, auditLog, isSigned })
  expect(await other.issueGift(manager, gift)).toMatchObject({ code: 'G2', balanceMinor: 50_00 })
  const first = said('ONCE', half)
  await codes.setVoucher(manager, first)
  await codes.setVoucher(manager, said('ONCE', { ...half, name: 'Later' }, half))
  expect(await codes.setVoucher(manager, first)).toMatchObject({ name: 'Later' })
  const { kvs } = await connection.range('audit:', 'audit;')
  const ofG2 = kvs.filter(kv => keyspace.audit.read(kv).subject === keyspace.gift.key('G2'))
  expect(ofG2).toHaveLength(1)
})

it('keeps a voucher’s usage count when it is edited', async () => {
  const seen = { ...half, maxUses: 3 }
  await codes.setVoucher(manager, said('HALF', seen))
  const key = keyspace.voucher.key('HALF')
  const kv = await connection.get(key)
  const used = { ...(kv && keyspace.voucher.read(kv)), uses: 2 }
  await connection.txn({
    compare: [],
    success: [{ op: 'put', key, value: keyspace.voucher.encode(used as never) }],
  })
  await codes.setVoucher(manager, said('HALF', { ...half, name: 'Half price' }, seen))
  const after = await listedVoucher('HALF')
  expect(after).toMatchObject({ name: 'Half price', uses: 2 })
  expect(after?.maxUses).toBeUndefined()
})

it('merges two managers’ concurrent voucher edits, and refuses the second edit to the same field', async () => {
  await codes.setVoucher(manager, said('HALF', half))
  await codes.setVoucher(manager, said('HALF', { ...half, maxUses: 20 }, half))
  const until = '2031-05-01T12:00:00.000Z'
  await codes.setVoucher(manager, said('HALF', { ...half, until }, half))
  expect(await listedVoucher('HALF')).toMatchObject({ ...half, maxUses: 20, until })
  const again = codes.setVoucher(manager, said('HALF', { ...half, maxUses: 500 }, half))
  await expect(again).rejects.toMatchObject({ code: 'EDITED_MEANWHILE' })
  expect(await listedVoucher('HALF')).toMatchObject({ maxUses: 20, until })
})

it('reports an unknown card', async () => {
  await expect(codes.gift({ code: 'nope' })).rejects.toMatchObject({ code: 'NOT_FOUND' })
})

it('refuses a new voucher with an existing code', async () => {
  const made = said('NEW', half)
  await codes.setVoucher(manager, made)
  expect(await codes.setVoucher(manager, made)).toMatchObject({ code: 'NEW', uses: 0 })
  const other = said('NEW', { ...half, name: 'Another' })
  await expect(codes.setVoucher(manager, other)).rejects.toMatchObject({ code: 'CODE_TAKEN' })
  expect(await listedVoucher('NEW')).toMatchObject({ name: 'Half' })
})

it('lists the codes of each kind in pages, skipping unreadable ones', async () => {
  for (const code of ['B-2', 'A-1', 'A-3', 'A-2', 'A.9'])
    await codes.issueGift(manager, { operationId: newId(), code, amountMinor: 10_00, currency: 'EUR' })
  await codes.setVoucher(manager, said('HALF', half))
  await connection.txn({ compare: [], success: [put(keyspace.gift.key('A-2'), '{"v":1,"half')] })
  const codesOf = ({ gifts }: { gifts: { code: string }[] }) => gifts.map(({ code }) => code)
  const first = await codes.gifts({ startsWith: '', limit: 3 })
  expect(codesOf(first)).toEqual(['A-1', 'A-3'])
  expect(first.more).toBe(true)
  const rest = await codes.gifts({ startsWith: '', after: 'A-3', limit: 3 })
  expect([...codesOf(rest), rest.more]).toEqual(['A.9', 'B-2', false])
  expect(codesOf(await codes.gifts({ startsWith: 'B', limit: 3 }))).toEqual(['B-2'])
  expect(await codes.vouchers({ startsWith: '', limit: 3 })).toMatchObject({
    vouchers: [{ code: 'HALF', uses: 0 }],
    more: false,
  })
})

it('finds a code case-insensitively, and refuses to issue one that differs only in case', async () => {
  const issue = (code: string) =>
    codes.issueGift(manager, { operationId: newId(), code, amountMinor: 50_00, currency: 'EUR' })
  await issue('GS-2025-00417')
  await expect(issue('gs-2025-00417')).rejects.toMatchObject({ code: 'CODE_TAKEN' })
  expect(await codes.gift({ code: 'gs202500417' })).toMatchObject({ code: 'GS-2025-00417' })
  const race = await Promise.allSettled([issue('XMAS'), issue('xmas')])
  expect(race.map(({ status }) => status).sort()).toEqual(['fulfilled', 'rejected'])
})
