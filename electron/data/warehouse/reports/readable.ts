import {
  DuckDBDecimalValue,
  DuckDBTypeId,
  type DuckDBValueConverter,
  JSDuckDBValueConverter,
  type Json,
  JsonDuckDBValueConverter,
} from '@duckdb/node-api'
import type { ReportValue } from '#shared/reports/value'

const { TIMESTAMP, TIMESTAMP_S, TIMESTAMP_MS, TIMESTAMP_NS, TIMESTAMP_TZ, FLOAT, INTERVAL } = DuckDBTypeId
const instants = new Set([TIMESTAMP, TIMESTAMP_S, TIMESTAMP_MS, TIMESTAMP_NS, TIMESTAMP_TZ])
/** The precision of a FLOAT. Any further digits are artefacts of widening it. */
const floatDigits = 7

/**
 * Converts a DuckDB value for display. Dates, times and intervals are formatted as in SQL, and timestamps in UTC. Numbers
 * that would lose precision in JSON become strings.
 */
export const readable: DuckDBValueConverter<Json> = (value, type, converter) => {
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
export const inCell = (value: Json): ReportValue =>
  value === null || typeof value === 'number' || typeof value === 'string' ? value : JSON.stringify(value)
