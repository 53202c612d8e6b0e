import { type DuckDBConnection, type DuckDBPreparedStatement, StatementType } from '@duckdb/node-api'
import { Refusal } from '#shared/contract/refusals'
import { coded } from '#shared/languages/coded'
import type { QueryAnswer } from '#shared/reports/contract'
import type { Store } from '../store'
import { inCell, readable } from './readable'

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
      const detail = isLate ? coded.query.tooSlow(withinMs / 1_000) : messageOf(error)
      throw new Refusal('QUERY_FAILED', { detail })
    } finally {
      clearTimeout(limit)
    }
  })
}

/**
 * Allows only one statement: a second one could end the read-only transaction. DuckDB itself makes several of a PIVOT:
 * it first creates a temporary type for each list of columns, which ends with this reader.
 */
async function oneSelect(reader: DuckDBConnection, sql: string): Promise<DuckDBPreparedStatement> {
  const statements = await reader.extractStatements(sql)
  const prepare = async (n: number, type: StatementType) => {
    const statement = await statements.prepare(n)
    if (statement.statementType !== type) throw notOneSelect()
    return statement
  }
  const last = statements.count - 1
  const mayBeSeveral = /;\s*[^\s;]/.test(sql)
  if (last < 0 || (last > 0 && mayBeSeveral)) throw notOneSelect()
  for (let n = 0; n < last; n++) await (await prepare(n, StatementType.CREATE)).run()
  return prepare(last, StatementType.SELECT)
}

const notOneSelect = () => new Refusal('QUERY_FAILED', { detail: coded.query.notOneSelect() })

async function answerOf(
  statement: DuckDBPreparedStatement,
): Promise<Pick<QueryAnswer, 'columns' | 'rows' | 'more'>> {
  const result = await statement.streamAndReadUntil(mostRows + 1)
  const rows = result.convertRows(readable)
  return {
    columns: result.columnNames(),
    rows: rows.slice(0, mostRows).map(row => row.map(inCell)),
    more: rows.length > mostRows,
  }
}

const messageOf = (error: unknown) => (error instanceof Error ? error.message : String(error))
