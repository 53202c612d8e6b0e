import { type DuckDBConnection, type DuckDBPreparedStatement, StatementType } from '@duckdb/node-api'
import type { QueryAnswer, ReportValue } from '#shared/contract/reports'
import { Refusal } from '#shared/errors/refusals'
import type { Store } from '../store'

/** Nobody reads more rows than these on a screen. */
const mostRows = 1_000
/** A question that takes longer than this, in milliseconds, is stopped: the copy has reports to answer. */
const longestMs = 10_000

/**
 * Runs an SQL query. It can only read, and only from the copy: no files, no other database.
 * @throws Refusal `QUERY_FAILED` with DuckDB's message
 */
export function queryCopy(store: Store, sql: string, withinMs = longestMs): Promise<QueryAnswer> {
  return store.read(async reader => {
    let isLate = false
    const limit = setTimeout(() => {
      isLate = true
      reader.interrupt()
    }, withinMs)
    try {
      const [loaded] = (await reader.runAndReadAll('SELECT revision FROM loaded')).getRows()
      return { revision: Number(loaded?.[0] ?? 0), ...(await answerOf(await oneSelect(reader, sql))) }
    } catch (error) {
      if (error instanceof Refusal) throw error
      const detail = isLate
        ? `It took longer than ${withinMs / 1_000} seconds and was stopped.`
        : messageOf(error)
      throw new Refusal('QUERY_FAILED', { detail })
    } finally {
      clearTimeout(limit)
    }
  })
}

/** Allows only one statement: a second one could end the read-only transaction. */
async function oneSelect(reader: DuckDBConnection, sql: string): Promise<DuckDBPreparedStatement> {
  const statements = await reader.extractStatements(sql)
  const statement = statements.count === 1 ? await statements.prepare(0) : undefined
  if (statement?.statementType !== StatementType.SELECT)
    throw new Refusal('QUERY_FAILED', { detail: 'Type a single SELECT. Nothing can be changed here.' })
  return statement
}

async function answerOf(
  statement: DuckDBPreparedStatement,
): Promise<Pick<QueryAnswer, 'columns' | 'rows' | 'more'>> {
  const result = await statement.streamAndReadUntil(mostRows + 1)
  const rows = result.getRowsJS()
  return {
    columns: result.columnNames(),
    rows: rows.slice(0, mostRows).map(row => row.map(plain)),
    more: rows.length > mostRows,
  }
}

/** Lists and records are shown as JSON, a number that JSON would round as text. */
function plain(value: unknown): ReportValue {
  if (value === null || typeof value === 'number' || typeof value === 'string') return value
  if (typeof value === 'bigint') return Number.isSafeInteger(Number(value)) ? Number(value) : String(value)
  if (value instanceof Date) return value.toISOString()
  return JSON.stringify(value, (_, own) => (typeof own === 'bigint' ? String(own) : own))
}

const messageOf = (error: unknown) => (error instanceof Error ? error.message : String(error))
