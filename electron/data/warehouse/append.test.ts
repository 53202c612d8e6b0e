import { DuckDBInstance } from '@duckdb/node-api'
import { expect, it, onTestFinished } from 'vitest'
import { append, typeOf, type WarehouseRow } from './append'
import { count, day, flag, instant, minor, optional, text, type WarehouseColumn } from './schema/column'

/** Appends the values to a table of one column, and reads them back as DuckDB prints them. */
async function through(column: WarehouseColumn, values: readonly unknown[], select = 'own::VARCHAR') {
  const database = await DuckDBInstance.create(':memory:')
  onTestFinished(() => database.closeSync())
  const writer = await database.connect()
  await writer.run(`CREATE TABLE rows (own ${typeOf(column.kind)})`)
  await append(
    writer,
    { name: 'rows', columns: { own: column } },
    values.map((value): WarehouseRow => ({ own: value })),
  )
  return (await writer.runAndReadAll(`SELECT ${select} FROM rows ORDER BY rowid`)).getRows().flat()
}

it('preserves strings of any length and script, repeated or not, across chunks', async () => {
  const kinds = [
    '',
    'a',
    'twelve bytes',
    'thirteen byte',
    'Zoë',
    'aaaaaaaaaaaë',
    '劇場',
    '🎭',
    'x'.repeat(5_000),
  ]
  const values = Array.from({ length: 5_000 }, (_, n) => kinds[Math.floor(n / 3) % kinds.length])
  expect(await through(text, values)).toEqual(values)
  // DuckDB compares short strings by their bytes in memory, so stray bytes would make equal strings differ.
  const isShort = "own IN ('a', 'Zoë')"
  expect(await through(text, values, isShort)).toEqual(values.map(value => value === 'a' || value === 'Zoë'))
})

it('preserves positive and negative numbers beyond 32 bits, days and instants', async () => {
  const amounts = [0, -1, 2 ** 31, -(2 ** 32) - 5, Number.MAX_SAFE_INTEGER, Number.MIN_SAFE_INTEGER]
  expect(await through(minor, amounts)).toEqual(amounts.map(String))
  expect(await through(count, [-(2 ** 31), 7])).toEqual(['-2147483648', '7'])
  expect(await through(day, [-1, 20_000])).toEqual(['1969-12-31', '2024-10-04'])
  expect(await through(instant, [-1, Date.parse('2026-11-20T19:30:00.123Z')])).toEqual([
    '1969-12-31 23:59:59.999',
    '2026-11-20 19:30:00.123',
  ])
})

it('stores a missing value as NULL if allowed, and as zero otherwise', async () => {
  const values = Array.from({ length: 130 }, (_, n) => (n % 3 === 0 ? undefined : `a long text, number ${n}`))
  expect(await through(optional(text), values)).toEqual(values.map(value => value ?? null))
  expect(await through(text, [undefined])).toEqual([''])
  expect(await through(flag, [true, undefined, false])).toEqual(['true', 'false', 'false'])
  expect(await through(optional(minor), [0, undefined])).toEqual(['0', null])
})

it('rejects a number that its column cannot hold', async () => {
  await expect(through(minor, [12.5])).rejects.toThrow('12.5 is no integer')
  await expect(through(count, [2 ** 31])).rejects.toThrow('no integer of 32 bits')
  await expect(through(instant, [Number.NaN])).rejects.toThrow('NaN is no integer')
})
