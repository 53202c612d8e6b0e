import { mkdtemp, rm, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { DuckDBInstance } from '@duckdb/node-api'
import { afterEach, beforeEach, expect, it } from 'vitest'
import { catalogues } from '#shared/languages/all'
import { parquetOf } from '#shared/reports/report-parquet'
import type { ExportableReport } from '#shared/reports/report-sheet'

/* Tests that another program can read a report exported as Parquet. */

const told: ExportableReport = {
  name: 'by-event',
  rows: [],
  books: catalogues.en,
  currency: 'EUR',
  timeZone: 'Europe/Dublin',
  when: 'Today, Fri 20 Nov',
  revision: 1_284_907,
  at: '2026-11-20T18:42:09.000Z',
}

let folder: string

beforeEach(async () => {
  folder = await mkdtemp(join(tmpdir(), 'box-office-parquet-'))
})

afterEach(() => rm(folder, { recursive: true, force: true }))

/** Returns the exported file's column names and types, and its rows. */
async function opened(report: ExportableReport) {
  const path = join(folder, 'report.parquet')
  await writeFile(path, new Uint8Array(await parquetOf(report)))
  const database = await DuckDBInstance.create(':memory:')
  const reader = await database.connect()
  const answer = await reader.runAndReadAll(`SELECT * FROM read_parquet('${path}')`)
  const types = Object.fromEntries(
    answer.columnNames().map((name, at) => [name, String(answer.columnType(at))]),
  )
  const about = await reader.runAndReadAll(
    `SELECT decode(key), decode(value) FROM parquet_kv_metadata('${path}')`,
  )
  const found = { types, rows: answer.getRowObjectsJS(), about: Object.fromEntries(about.getRowsJS()) }
  reader.closeSync()
  database.closeSync()
  return found
}

it('stores amounts as integers with their currency, and times as timestamps', async () => {
  const ferry = ['ferry', 'Ferry 🎭', '2026-07-20T18:30:00.000Z', 'Theatre', 3, 9_050, -1_000, 0, 8_050, 0.5]
  const unknown = ['gone', 'gone', null, null, 1, 5_000_000_000, 0, 0, 5_000_000_000, null]
  const { types, rows, about } = await opened({ ...told, rows: [ferry, unknown] })
  expect(types).toEqual({
    event_id: 'VARCHAR',
    event: 'VARCHAR',
    starts: 'TIMESTAMP WITH TIME ZONE',
    type: 'VARCHAR',
    tickets: 'INTEGER',
    gross_minor: 'BIGINT',
    refunds_minor: 'BIGINT',
    due_minor: 'BIGINT',
    net_minor: 'BIGINT',
    sold: 'DOUBLE',
    currency: 'VARCHAR',
  })
  expect(rows).toEqual([
    {
      event_id: 'ferry',
      event: 'Ferry 🎭',
      starts: new Date('2026-07-20T18:30:00.000Z'),
      type: 'Theatre',
      tickets: 3,
      gross_minor: 9_050n,
      refunds_minor: -1_000n,
      due_minor: 0n,
      net_minor: 8_050n,
      sold: 0.5,
      currency: 'EUR',
    },
    expect.objectContaining({ event_id: 'gone', starts: null, gross_minor: 5_000_000_000n, sold: null }),
  ])
  expect(about).toMatchObject({ question: 'Which dates earn most?', revision: '1284907' })
})

it('stores days as dates, and omits the currency when there are no amounts', async () => {
  const days = await opened({ ...told, name: 'by-day', rows: [['2026-11-20', 1, 0, 0, 0]] })
  expect(days.types).toMatchObject({ day: 'DATE' })
  expect(days.rows[0]).toMatchObject({ day: new Date('2026-11-20') })
  const load = await opened({ ...told, name: 'load', rows: [[19, 3, 7, 42]] })
  expect(load.types).toMatchObject({ hour: 'INTEGER', orders: 'INTEGER' })
  expect(load.types).not.toHaveProperty('currency')
})
