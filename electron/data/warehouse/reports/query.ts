import {
  type DuckDBConnection,
  DuckDBDecimalValue,
  type DuckDBPreparedStatement,
  DuckDBTypeId,
  type DuckDBValueConverter,
  JSDuckDBValueConverter,
  type Json,
  JsonDuckDBValueConverter,
  StatementType,
} from '@duckdb/node-api'
import { Refusal } from '#shared/contract/refusals'
import { coded } from '#shared/languages/coded'
import type { QueryAnswer } from '#shared/reports/contract'
import type { ReportValue } from '#shared/reports/value'
import type { Store } from '../store'

const { TIMESTAMP, TIMESTAMP_S, TIMESTAMP_MS, TIMESTAMP_NS, TIMESTAMP_TZ, FLOAT, INTERVAL } = DuckDBTypeId
const instants = new Set([TIMESTAMP, TIMESTAMP_S, TIMESTAMP_MS, TIMESTAMP_NS, TIMESTAMP_TZ])
/** The precision of a FLOAT. Any further digits are artefacts of converting it to a double. */
const floatDigits = 7

/**
 * Converts a DuckDB value for display. Dates, times and intervals are formatted as in SQL, and timestamps in UTC. Numbers
 * that would lose precision in JSON become strings.
 */
const readable: DuckDBValueConverter<Json> = (value, type, converter) => {
  if (value === null) return null
  if (typeof value === 'bigint') return exactly(value, value)
  if (value instanceof DuckDBDecimalValue) return exactly(value, value.value)
  if (type.typeId === FLOAT && Number.isFinite(value)) return Number(Number(value).toPrecision(floatDigits))
  if (type.typeId === INTERVAL) return String(value)
  const isInstant = instants.has(type.typeId) && !String(value).endsWith('infinity')
  if (isInstant) return (JSDuckDBValueConverter(value, type, JSDuckDBValueConverter) as Date).toISOString()
  return JsonDuckDBValueConverter(value, type, converter)
}

const exactly = (value: bigint | DuckDBDecimalValue, digits: bigint) =>
  Number.isSafeInteger(Number(digits)) ? Number(String(value)) : String(value)

/** Booleans, lists and records are shown as JSON. */
const inCell = (value: Json): ReportValue =>
  value === null || typeof value === 'number' || typeof value === 'string' ? value : JSON.stringify(value)

/** The row limit. More rows than this are not useful on screen. */
const mostRows = 1_000
/** The query timeout in milliseconds, so that a slow query does not hold up reports. */
const longestMs = 10_000

/**
 * Runs a read-only SQL query against the reporting copy, with no access to files or other databases.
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
 * Allows only one statement, because a second could end the read-only transaction. DuckDB expands a PIVOT into several
 * statements: it first creates a temporary type for each column list, and these types are dropped when the reader closes.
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
