import type { tablesText } from '#shared/languages/en/reports/tables'

/** The kinds of values in the warehouse. `minor` is money in the currency's smallest unit. */
interface ValueOf {
  text: string
  count: number
  minor: number
  flag: boolean
  /** Days since 1970-01-01. */
  day: number
  /** Milliseconds since 1970-01-01, UTC. */
  instant: number
}
export type ColumnKind = keyof ValueOf

export interface WarehouseColumn<K extends ColumnKind = ColumnKind, Optional extends boolean = boolean> {
  kind: K
  isOptional: Optional
}

export type WarehouseColumns = Readonly<Record<string, WarehouseColumn>>

/** A row of a table with these columns, as it is written. */
export type RowOf<C extends WarehouseColumns> = {
  [N in keyof C]: C[N] extends WarehouseColumn<infer K, infer Optional>
    ? ValueOf[K] | (Optional extends true ? undefined : never)
    : never
}

export interface WarehouseTable<C extends WarehouseColumns = WarehouseColumns> {
  name: string
  /** The column that identifies a record. All rows with the same value are rewritten together. */
  key: keyof C & string
  columns: C
  /**
   * The column that stores when a record ended, for tables whose rows outlive their record. A rebuild preserves these
   * rows, because the cluster no longer has the records. Without `endsIn`, rows are deleted with their record.
   */
  endsIn?: keyof C & string
}

const column = <K extends ColumnKind>(kind: K): WarehouseColumn<K, false> => ({ kind, isOptional: false })

export const text = column('text')
export const count = column('count')
export const minor = column('minor')
export const flag = column('flag')
export const day = column('day')
export const instant = column('instant')

/** A nullable column. */
export function optional<K extends ColumnKind>(base: WarehouseColumn<K, false>): WarehouseColumn<K, true> {
  return { ...base, isOptional: true }
}

type TableName = keyof typeof tablesText
type ColumnName<Name extends TableName> = keyof (typeof tablesText)[Name]['columns']

/** Exactly the columns that the catalogue describes for this table. */
type DocumentedColumns<Name extends TableName, C> = C &
  Record<ColumnName<Name>, WarehouseColumn> &
  Record<Exclude<keyof C, ColumnName<Name>>, never>

/** The columns of a view. As with a table, each needs a description in the catalogue. */
export const described = <Name extends TableName, const C extends WarehouseColumns>(
  _view: Name,
  columns: DocumentedColumns<Name, C>,
): C => columns

export function table<Name extends TableName, const C extends WarehouseColumns>(
  name: Name,
  key: keyof C & string,
  columns: DocumentedColumns<Name, C>,
  more: Pick<WarehouseTable<C>, 'endsIn'> = {},
): WarehouseTable<C> {
  return { name, key, columns, ...more }
}
