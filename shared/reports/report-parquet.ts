import type { SchemaElement } from 'hyparquet-writer'
import type { ReportColumnKind } from './column'
import type { ExportableReport } from './report-sheet'
import { columnsOf } from './reports'
import type { ReportValue } from './value'

/** How Parquet stores a column: the suffix of its name, its type, and the conversion of its values. */
interface ParquetColumnType {
  unit?: string
  type: Partial<SchemaElement>
  of(value: string | number): unknown
}

const text: ParquetColumnType = { type: { type: 'BYTE_ARRAY', converted_type: 'UTF8' }, of: String }
const count: ParquetColumnType = { type: { type: 'INT32' }, of: Number }
const stored: Record<ReportColumnKind, ParquetColumnType> = {
  text,
  count,
  weekday: count,
  hour: count,
  money: { unit: '_minor', type: { type: 'INT64' }, of: BigInt },
  share: { type: { type: 'DOUBLE' }, of: Number },
  day: { type: { type: 'INT32', converted_type: 'DATE' }, of: value => new Date(value) },
  instant: {
    type: { type: 'INT64', logical_type: { type: 'TIMESTAMP', isAdjustedToUTC: true, unit: 'MILLIS' } },
    of: value => new Date(value),
  },
}

/**
 * A report's table as a Parquet file, for use by other programs. Ids are unchanged, amounts such as `gross_minor` are in
 * minor units, and there is a `currency` column. The writer library is loaded on demand.
 */
export async function parquetOf(report: ExportableReport): Promise<ArrayBuffer> {
  const { parquetWriteBuffer } = await import('hyparquet-writer')
  const { name, rows, currency, when, revision, at } = report
  const columns = columnsOf(name).map(({ key, kind, at }) => ({
    name: `${key.replace(/[A-Z]/g, letter => `_${letter.toLowerCase()}`)}${stored[kind].unit ?? ''}`,
    type: stored[kind].type,
    data: rows.map(row => valueIn(row[at] ?? null, stored[kind])),
  }))
  if (columnsOf(name).some(({ kind }) => kind === 'money'))
    columns.push({ name: 'currency', type: text.type, data: rows.map(() => currency) })
  const about = {
    question: report.books.exportText.tables.reports[name].question,
    when,
    revision: String(revision),
    at,
  }
  return parquetWriteBuffer({
    schema: [
      { name: 'root', num_children: columns.length },
      ...columns.map(({ name, type }) => ({ ...type, name, repetition_type: 'OPTIONAL' as const })),
    ],
    columnData: columns.map(({ name, data }) => ({ name, data })),
    kvMetadata: Object.entries(about).map(([key, value]) => ({ key, value })),
  })
}

const valueIn = (value: ReportValue, { of }: ParquetColumnType) => (value === null ? null : of(value))
