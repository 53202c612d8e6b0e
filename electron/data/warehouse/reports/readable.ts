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
/** How many digits a FLOAT has. Further ones come from widening it. */
const floatDigits = 7

/**
 * A value of DuckDB as people read it. Days, times of day and spans are written as in SQL, instants in UTC, and a number
 * that JSON would round as text.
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

/** Truth values, lists and records are shown as JSON. */
export const inCell = (value: Json): ReportValue =>
  value === null || typeof value === 'number' || typeof value === 'string' ? value : JSON.stringify(value)
