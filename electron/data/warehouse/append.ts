/**
 * Passes rows to DuckDB as whole columns, in the memory layout of its C API ("Vectors" in DuckDB's documentation). The
 * client library's vectors create an object or make a native call for each value, which takes twice as long.
 */
import {
  BIGINT,
  BOOLEAN,
  DATE,
  type DuckDBConnection,
  DuckDBDataChunk,
  type DuckDBType,
  INTEGER,
  TIMESTAMP,
  VARCHAR,
} from '@duckdb/node-api'
import duckdb, { type Vector } from '@duckdb/node-bindings'
import type { ColumnKind, WarehouseColumn, WarehouseTable } from './schema/column'

export type WarehouseRow = Readonly<Record<string, unknown>>

/** DuckDB's own chunk size. */
const chunkRows = 2_048

/** The bytes of a column. A missing value is all zeros, meaning 0, false, the empty string or the start of 1970. */
type VectorEncoder = (
  values: readonly unknown[],
  vector: Vector,
) => Int32Array<ArrayBuffer> | Uint8Array<ArrayBuffer>

function int32s(values: readonly unknown[]) {
  const data = new Int32Array(values.length)
  for (let n = 0; n < values.length; n++) {
    const value = (values[n] ?? 0) as number
    data[n] = value
    if (data[n] !== value) throw new RangeError(`${value} is no integer of 32 bits`)
  }
  return data
}

const int64s = (factor: number) => (values: readonly unknown[]) => {
  const data = new Int32Array(2 * values.length)
  for (let n = 0; n < values.length; n++) {
    const value = (values[n] ?? 0) as number
    if (!Number.isSafeInteger(value)) throw new RangeError(`${value} is no integer`)
    data[2 * n] = value * factor
    data[2 * n + 1] = Math.floor((value * factor) / 2 ** 32)
  }
  return data
}

/**
 * A string takes four words. The first is its length. The rest hold either up to twelve inline bytes, or a prefix and a
 * pointer to DuckDB's copy.
 */
const textWords = 4
const inlineBytes = 12

/** DuckDB copies each long string. The rows of an order share most strings, so a repeated string is stored only once. */
function texts(values: readonly unknown[], vector: Vector) {
  const words = new Int32Array(textWords * values.length)
  const bytes = new Uint8Array(words.buffer)
  /** For each row, the row under which DuckDB has stored its string. */
  const storedAt = new Int32Array(values.length).fill(-1)
  for (let n = 0; n < values.length; n++) {
    const text = (values[n] ?? '') as string
    if (isInlined(text, bytes, 4 * (textWords * n + 1))) words[textWords * n] = text.length
    else if (n > 0 && text === values[n - 1]) storedAt[n] = storedAt[n - 1] as number
    else {
      duckdb.vector_assign_string_element(vector, n, text)
      storedAt[n] = n
    }
  }
  const stored = new Int32Array(new Uint8Array(duckdb.vector_get_data(vector, bytes.length)).buffer)
  for (let n = 0; n < values.length; n++) {
    const at = storedAt[n] as number
    if (at >= 0)
      for (let word = 0; word < textWords; word++)
        words[textWords * n + word] = stored[textWords * at + word] as number
  }
  return words
}

/** Writes a short ASCII string inline. @returns false for any other string */
function isInlined(text: string, bytes: Uint8Array, at: number): boolean {
  if (!(text.length <= inlineBytes)) return false
  for (let n = 0; n < text.length; n++) {
    const code = text.charCodeAt(n)
    if (code > 0x7f) return false
    bytes[at + n] = code
  }
  return true
}

function flags(values: readonly unknown[]) {
  const data = new Uint8Array(values.length)
  for (let n = 0; n < values.length; n++) if (values[n]) data[n] = 1
  return data
}

const kinds: Record<ColumnKind, { type: DuckDBType; layout: VectorEncoder }> = {
  text: { type: VARCHAR, layout: texts },
  count: { type: INTEGER, layout: int32s },
  minor: { type: BIGINT, layout: int64s(1) },
  flag: { type: BOOLEAN, layout: flags },
  day: { type: DATE, layout: int32s },
  instant: { type: TIMESTAMP, layout: int64s(1_000) },
}

export const typeOf = (kind: ColumnKind): DuckDBType => kinds[kind].type

/** Sets the rows without a value to NULL. */
function markMissing(values: readonly unknown[], vector: Vector): void {
  const present = new Uint8Array(8 * Math.ceil(values.length / 64))
  for (let n = 0; n < values.length; n++)
    if (values[n] !== undefined && values[n] !== null)
      present[n >> 3] = (present[n >> 3] as number) | (1 << (n & 7))
  duckdb.vector_ensure_validity_writable(vector)
  duckdb.copy_data_to_vector_validity(vector, 0, present.buffer, 0, present.length)
}

function fill(vector: Vector, { kind, isOptional }: WarehouseColumn, values: readonly unknown[]): void {
  const data = kinds[kind].layout(values, vector)
  duckdb.copy_data_to_vector(vector, 0, data.buffer, 0, data.byteLength)
  if (isOptional) markMissing(values, vector)
}

/** A required value that an earlier build did not write becomes zero, so that one order cannot break all reports. */
export async function append(
  writer: DuckDBConnection,
  table: Pick<WarehouseTable, 'name' | 'columns'>,
  rows: readonly WarehouseRow[],
): Promise<void> {
  if (rows.length === 0) return
  const columns = Object.entries(table.columns)
  const types = columns.map(([, { kind }]) => typeOf(kind))
  const appender = await writer.createAppender(table.name)
  for (let from = 0; from < rows.length; from += chunkRows) {
    const some = rows.slice(from, from + chunkRows)
    const chunk = DuckDBDataChunk.create(types, some.length)
    for (const [at, [name, column]] of columns.entries()) {
      const values = some.map(row => row[name])
      fill(duckdb.data_chunk_get_vector(chunk.chunk, at), column, values)
    }
    appender.appendDataChunk(chunk)
  }
  appender.closeSync()
}
