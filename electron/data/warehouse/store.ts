import {
  type DuckDBConnection,
  DuckDBTimestampValue,
  LIST,
  listValue,
  TIMESTAMP,
  VARCHAR,
} from '@duckdb/node-api'
import { append, typeOf, type WarehouseRow } from './append'
import { type AnyTable, sales, schemaVersion, tables } from './schema/tables'
import { openStoreFile, type StoreFile } from './store-file'

/** The last cluster revision applied to the warehouse. */
export interface WarehousePosition {
  clusterId: string
  revision: number
}

/** Rows that replace all existing rows with the same key. */
export interface Replacement {
  table: AnyTable
  /** The keys whose rows are deleted. There is no need to list keys that cannot have rows yet. */
  gone: readonly string[]
  rows: readonly WarehouseRow[]
  /** For a table with `endsIn`: the keys whose rows are kept and marked as ended, including rows just written. */
  ended?: readonly string[]
}

/** The file that holds the reporting copy. Only one process has it open. */
export interface Store extends Pick<StoreFile, 'askForPurge' | 'awaitsPurge' | 'purge'> {
  /** Undefined if the store is empty or partly built, or was built for a different schema version or business-day rule. */
  position(): Promise<WarehousePosition | undefined>
  /** Empties the store. It has no position until `write` is given one. */
  clear(): Promise<void>
  /** Writes the rows atomically, together with the position if one is given. */
  write(replacements: readonly Replacement[], position?: WarehousePosition): Promise<void>
  /** Runs `work` on its own connection, which sees a consistent snapshot. */
  read<T>(work: (connection: DuckDBConnection) => Promise<T>): Promise<T>
  close(): void
}

/**
 * The maximum size of DuckDB's log during a rebuild. Each checkpoint recompresses the newest rows of every table. At the
 * default 16 MB, that takes half of the rebuild time.
 */
const rebuildLog = '256MB'

/**
 * Opens the warehouse in `file`, or in memory for `:memory:`.
 * @param venueTime identifies the business-day rule; if it changes, for example with the time zone, all rows are rebuilt
 */
export async function openStore(file: string, venueTime: string): Promise<Store> {
  const opened = await openStoreFile(file)
  const shape = `${schemaVersion} ${venueTime}`
  await opened.writer.run(
    'CREATE TABLE IF NOT EXISTS loaded (shape VARCHAR, cluster_id VARCHAR, revision BIGINT)',
  )

  async function transaction(work: () => Promise<void>) {
    await opened.writer.run('BEGIN')
    try {
      await work()
      await opened.writer.run('COMMIT')
    } catch (error) {
      await opened.writer.run('ROLLBACK').catch(() => {})
      throw error
    }
  }

  return {
    async position() {
      const found = await opened.writer.runAndReadAll('SELECT shape, cluster_id, revision FROM loaded')
      const [row] = found.getRows()
      if (!row || row[0] !== shape) return undefined
      return { clusterId: String(row[1]), revision: Number(row[2]) }
    },

    clear: () =>
      transaction(async () => {
        await opened.writer.run(`SET checkpoint_threshold = '${rebuildLog}'`)
        await opened.writer.run('DELETE FROM loaded')
        for (const table of tables) {
          const isKept = table.endsIn && (await widened(opened.writer, table))
          if (!isKept) await opened.writer.run(creating(table))
        }
        await opened.writer.run(`CREATE OR REPLACE VIEW ${sales.name} AS ${sales.query}`)
      }),

    write: (replacements, position) =>
      transaction(async () => {
        for (const { table, gone, rows, ended = [] } of replacements) {
          if (gone.length > 0)
            await opened.writer.run(
              `DELETE FROM ${table.name} WHERE ${table.key} IN (SELECT unnest($1))`,
              [listValue(gone)],
              [LIST(VARCHAR)],
            )
          await append(opened.writer, table, rows)
          if (ended.length > 0)
            await opened.writer.run(
              `UPDATE ${table.name} SET ${table.endsIn} = $2 WHERE ${table.endsIn} IS NULL AND ${table.key} IN (SELECT unnest($1))`,
              [listValue(ended), new DuckDBTimestampValue(BigInt(Date.now()) * 1_000n)],
              [LIST(VARCHAR), TIMESTAMP],
            )
        }
        if (!position) return
        await opened.writer.run('RESET checkpoint_threshold')
        await opened.writer.run('DELETE FROM loaded')
        await opened.writer.run('INSERT INTO loaded VALUES ($1, $2, $3)', [
          ...[shape, position.clusterId],
          BigInt(position.revision),
        ])
      }),

    read: work =>
      opened.beside(async connection => {
        await connection.run('BEGIN READ ONLY')
        return work(connection)
      }),

    askForPurge: opened.askForPurge,
    awaitsPurge: opened.awaitsPurge,
    purge: opened.purge,
    close: opened.close,
  }
}

function creating({ name, columns }: AnyTable): string {
  const parts = Object.entries(columns).map(
    ([column, { kind, isOptional }]) => `${column} ${typeOf(kind)}${isOptional ? '' : ' NOT NULL'}`,
  )
  return `CREATE OR REPLACE TABLE ${name} (${parts.join(', ')})`
}

/**
 * Adds any optional columns that are missing from the end of a table.
 * @returns false if the table does not exist or differs in another way
 */
async function widened(writer: DuckDBConnection, { name, columns }: AnyTable): Promise<boolean> {
  const found = await writer.runAndReadAll(
    'SELECT column_name, data_type FROM duckdb_columns() WHERE table_name = $1 ORDER BY column_index',
    [name],
  )
  const wanted = Object.entries(columns).map(([column, { kind }]) => [column, String(typeOf(kind))])
  const has = found.getRows()
  const lacks = Object.entries(columns).slice(has.length)
  if (JSON.stringify(has) !== JSON.stringify(wanted.slice(0, has.length))) return false
  if (lacks.some(([, { isOptional }]) => !isOptional)) return false
  for (const [column, { kind }] of lacks)
    await writer.run(`ALTER TABLE ${name} ADD COLUMN ${column} ${typeOf(kind)}`)
  return true
}
