import { type DuckDBConnection, DuckDBInstance } from '@duckdb/node-api'
import { rename, rm } from '../../platform/os/file-system'

const settings = { memory_limit: '1GB', threads: '2' }

/** While this table exists, the file may still contain the bytes of rows that must be erased permanently. */
const mark = 'to_purge'

/** The retry delay after a failed purge. It is long because a purge blocks reports and needs space for a second file. */
const afterFailureMs = 3_600_000

/** Deleted rows remain in the DuckDB file until their space is reused, so only a fresh copy is guaranteed to be clean. */
export interface StoreFile {
  readonly writer: DuckDBConnection
  /** Runs `work` on a separate connection, at a time when the file is not being replaced. */
  beside<T>(work: (connection: DuckDBConnection) => Promise<T>): Promise<T>
  /** Records the purge request in the file, so that it survives a crash. */
  askForPurge(): Promise<void>
  awaitsPurge(): boolean
  /** Replaces the file with a copy of its rows, if a purge was requested and no purge has failed in the last hour. */
  purge(nowMs: number): Promise<void>
  close(): void
}

export async function openStoreFile(file: string): Promise<StoreFile> {
  let { database, writer } = await open(file)
  const marks = await writer.runAndReadAll('SELECT 1 FROM duckdb_tables() WHERE table_name = $1', [mark])
  let isAsked = marks.getRows().length > 0
  let failedAtMs = Number.NEGATIVE_INFINITY
  const reads = new Set<Promise<unknown>>()
  let replacing: Promise<void> | undefined

  const close = () => {
    writer.closeSync()
    database.closeSync()
  }
  const replace = async () => {
    await Promise.allSettled(reads)
    await writer.run('CHECKPOINT')
    close()
    try {
      await replaceWithCopy(file)
      isAsked = false
    } finally {
      ;({ database, writer } = await open(file))
    }
  }

  return {
    get writer() {
      return writer
    },
    async beside(work) {
      while (replacing) await replacing.catch(() => {})
      const read = database
        .connect()
        .then(connection => work(connection).finally(() => connection.closeSync()))
      reads.add(read)
      return read.finally(() => reads.delete(read))
    },
    async askForPurge() {
      if (file === ':memory:') return
      await writer.run(`CREATE TABLE IF NOT EXISTS ${mark} (nothing_else BOOLEAN)`)
      isAsked = true
    },
    awaitsPurge: () => isAsked,
    async purge(nowMs) {
      if (!isAsked || nowMs < failedAtMs + afterFailureMs) return
      replacing = replace().finally(() => {
        replacing = undefined
      })
      await replacing.catch((error: unknown) => {
        failedAtMs = nowMs
        throw error
      })
    },
    close,
  }
}

async function open(file: string) {
  const database = await DuckDBInstance.create(file, settings)
  const writer = await database.connect()
  // Stop queries from reading any file other than this copy. The setting cannot be reversed.
  await writer.run('SET enable_external_access = false')
  return { database, writer }
}

async function replaceWithCopy(file: string): Promise<void> {
  const draft = `${file}.part`
  const removeDraft = () => Promise.all([draft, `${draft}.wal`].map(left => rm(left, { force: true })))
  await removeDraft()
  try {
    await copyRows(file, draft)
    await rename(draft, file)
  } finally {
    await removeDraft()
  }
}

async function copyRows(file: string, draft: string): Promise<void> {
  const quoted = (path: string) => `'${path.replaceAll("'", "''")}'`
  const database = await DuckDBInstance.create(':memory:', settings)
  const copier = await database.connect()
  try {
    await copier.run(`
      ATTACH ${quoted(file)} AS source (READ_ONLY); ATTACH ${quoted(draft)} AS draft;
      COPY FROM DATABASE source TO draft; DROP TABLE draft.${mark}; CHECKPOINT draft`)
  } finally {
    copier.closeSync()
    database.closeSync()
  }
}
