import { mkdtemp, rm, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { terminals } from '../schema/tables'
import { openStore, type Store } from '../store'
import { queryCopy } from './query'

let store: Store
let folder: string

beforeAll(async () => {
  folder = await mkdtemp(join(tmpdir(), 'box-office-query-'))
  await writeFile(join(folder, 'secret.csv'), 'password\nhunter2\n')
  store = await openStore(join(folder, 'warehouse.duckdb'), 'UTC')
  await store.clear()
  const rows = [{ terminal_id: 'T01', name: 'Window' }]
  await store.write([{ table: terminals, gone: [], rows }], { clusterId: 'c', revision: 7 })
})
afterAll(async () => {
  store.close()
  await rm(folder, { recursive: true, force: true })
})

describe('an SQL query', () => {
  it('returns the revision at which it was evaluated', async () => {
    const answer = await queryCopy(store, 'SELECT name, 2 * 21 AS sum FROM terminals;')
    expect(answer).toEqual({ revision: 7, columns: ['name', 'sum'], rows: [['Window', 42]], more: false })
  })

  it.each([
    ["TIME '10:00'", '10:00:00'],
    ["TIMETZ '10:00:00+02'", '10:00:00+02'],
    ["DATE '2026-12-16'", '2026-12-16'],
    ["TIMESTAMP '2026-12-16 10:00'", '2026-12-16T10:00:00.000Z'],
    ["TIMESTAMPTZ '2026-12-16 10:00:00+01'", '2026-12-16T09:00:00.000Z'],
    ["'infinity'::TIMESTAMP", 'infinity'],
    ['INTERVAL 90 MINUTE', '01:30:00'],
    ['sum(7)', 7],
    ['9007199254740993', '9007199254740993'],
    ['1.50', 1.5],
    ['12345678901234567890.12', '12345678901234567890.12'],
    ['0.1::FLOAT', 0.1],
    ['1 / 0', 'Infinity'],
    ["'ab'::BLOB", 'ab'],
    ["'101'::BIT", '101'],
    ['true', 'true'],
    ['NULL::TIME', null],
    ["{days: [DATE '2026-12-16'], sold: 2::BIGINT}", '{"days":["2026-12-16"],"sold":2}'],
  ])('shows %s as %s', async (value, shown) => {
    expect((await queryCopy(store, `SELECT ${value}`)).rows).toEqual([[shown]])
  })

  it('can be a PIVOT, which leaves no temporary objects behind', async () => {
    const answer = await queryCopy(store, 'PIVOT terminals ON name USING count(*) GROUP BY terminal_id;\n')
    expect(answer).toMatchObject({ columns: ['terminal_id', 'Window'], rows: [['T01', 1]] })
    expect((await queryCopy(store, 'FROM duckdb_types() WHERE NOT internal')).rows).toEqual([])
  })

  it('reports when its result is truncated', async () => {
    const { rows, more } = await queryCopy(store, 'SELECT * FROM range(5000)')
    expect([rows.length, more]).toEqual([1_000, true])
  })

  it.each([
    'DELETE FROM terminals',
    'COMMIT; DELETE FROM terminals',
    "COPY terminals TO 'out.csv'",
    "ATTACH 'other.duckdb'",
    'SET enable_external_access = true',
    'SELECT 1; SELECT 2',
    'CREATE TEMP TABLE own (n INT); SELECT 1',
    'CREATE TEMP TABLE own AS PIVOT terminals ON name USING count(*)',
    'PIVOT terminals ON name USING count(*); DELETE FROM terminals',
    '',
  ])('cannot modify anything: %s', async sql => {
    await expect(queryCopy(store, sql)).rejects.toMatchObject({ code: 'QUERY_FAILED' })
    expect((await queryCopy(store, 'FROM terminals')).rows).toHaveLength(1)
  })

  it('cannot read local files', async () => {
    const sql = `SELECT * FROM read_csv('${join(folder, 'secret.csv')}')`
    await expect(queryCopy(store, sql)).rejects.toMatchObject({ code: 'QUERY_FAILED' })
  })

  it('is cancelled when it takes too long, and later queries still work', async () => {
    const endless =
      'SELECT count(*) FROM range(1000000000) a, range(1000000000) b WHERE a.range * b.range = 7'
    await expect(queryCopy(store, endless, 200)).rejects.toMatchObject({
      data: { detail: { english: 'The query took longer than 0.2 seconds and was stopped.' } },
    })
    expect((await queryCopy(store, 'SELECT 1')).rows).toEqual([[1]])
  })

  it('explains why it failed', async () => {
    await expect(queryCopy(store, 'SELECT nothing FROM terminals')).rejects.toMatchObject({
      data: { detail: expect.stringContaining('nothing') },
    })
  })
})
