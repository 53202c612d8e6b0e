import { hash } from 'node:crypto'
import type { ImportOrigin } from '#shared/imports/brought'
import type { RefusedEntry } from '#shared/imports/contract'
import type { ImportEntry as ListEntry } from '#shared/imports/entries'
import type { ImportOutcome } from '#shared/imports/fates'
import type { WhyStays } from '#shared/imports/staying'
import type { Compare, Connection, KeyValue, Op } from '../../../cluster/etcd/model'
import type { Decoded } from '../../../data/keyspace'
import type { Actor, AuditLogEntry } from '../../../terminal/audit-log'
import type { Uses } from '../../../terminal/uses'

export type ListImportDependencies = Uses<'connection' | 'replica' | 'auditLog' | 'clock'>

export type ImportableRecord = { brought?: ImportOrigin | undefined } & Record<string, unknown>

/** A record as the import has read or written it. A new one has revision 0. */
export interface ExistingRecord<Value extends ImportableRecord = ImportableRecord>
  extends Pick<KeyValue, 'key' | 'modRevision' | 'createRevision'> {
  value: Value
}

/** What one record's change needs in a transaction, beside the compare of the record itself. */
export interface ImportWrite {
  held: ExistingRecord
  ops: Op[]
  guards?: Compare[]
  entries?: AuditLogEntry[]
  /** Its key was just drawn, so nobody else can have written it. */
  isFresh?: true
  /** The rows that are in once it is written. */
  rows?: { made: number; changed: number }
  /** It gets a transaction of its own. */
  isLarge?: true
}

export interface EntryImportResult<Value extends ImportableRecord = ImportableRecord> {
  fate: ImportOutcome
  refused?: Omit<RefusedEntry, 'n'> | undefined
  /** What the venue had before, if the entry differs from it. */
  here?: ListEntry | undefined
  /** What it has afterwards, if it may keep a part of that. */
  after?: ListEntry | undefined
  /** The prices of its tickets, if the venue has set them. */
  prices?: number[] | undefined
  /** The record that the entry is, for those shelves that others build on. */
  held?: ExistingRecord<Value>
  /** Not called in a trial. */
  write?(): ImportWrite | Promise<ImportWrite>
}

/** Where an entry stands in its import. */
export interface ImportBatch {
  /** The next entry belongs to the same record, which may wait for it. */
  goesOn: boolean
  /** The entries that have come with it. An order's stand together. */
  part: readonly ListEntry[]
  /** The performances that the file has tickets for. */
  eventIds: readonly string[]
  /** Writes another record that the entry needs, unless this is a trial. */
  writeFirst(taken: Pick<EntryImportResult, 'write'>): Promise<void>
}

/** What taking an import back needs of one kind of record. */
export interface ImportedRecords<Value extends ImportableRecord = ImportableRecord> {
  records: readonly ExistingRecord<Value>[]
  /** Gives the record these values again, or removes it without any. @returns or else why it stays */
  restore(held: ExistingRecord<Value>, value: Value | undefined): Promise<ImportWrite | WhyStays>
  /** What else must be written, once all records are restored. */
  consequences?(): ImportWrite[] | Promise<ImportWrite[]>
  nameOf(held: ExistingRecord<Value>): string
  /** How many rows an import's change of the record stands for, if not one. */
  rowsOf?(held: ExistingRecord<Value>): number
}

/** All records of one kind, read at the start of an import. */
export interface ListImporter<Entry, Value extends ImportableRecord = ImportableRecord> extends ImportedRecords<Value> {
  /** Decides what becomes of an entry. From then on the shelf is as if it had been written. */
  take(entry: Entry, turn: ImportBatch): EntryImportResult<Value> | Promise<EntryImportResult<Value>>
  /** After the last entry: what the file should have had of these performances, and lacks. */
  unlisted?(eventIds: readonly string[]): Promise<Entry[]>
  /** Whether it has refused entries. They may be sent again after the last one. */
  hasRefused?(): boolean
  /** The highest number that an imported order has got. */
  lastOrder?(): number
  /** The records as an export has them. */
  entries(): Entry[] | Promise<Entry[]>
  /** The keys of the other records that this one names. */
  needs?(value: Value): string[]
  /** Opens the other kinds of record that its imports write, in the order in which they are taken back. */
  others?: (() => Promise<ImportedRecords>)[]
}

export interface ListImportContext {
  parts: ListImportDependencies
  by: Actor
  importId: string
}

export async function readAll<Value extends ImportableRecord>(
  connection: Connection,
  kind: { prefix(): string; decode(text: string): Decoded<Value> },
): Promise<ExistingRecord<Value>[]> {
  const all: ExistingRecord<Value>[] = []
  for await (const { kvs } of connection.pages(kind.prefix()))
    for (const { key, value, modRevision, createRevision } of kvs) {
      const decoded = kind.decode(value)
      if (decoded.ok) all.push({ key, modRevision, createRevision, value: decoded.value })
    }
  return all
}

export const newHeld = <Value extends ImportableRecord>(key: string, value: Value): ExistingRecord<Value> => ({
  key,
  value,
  modRevision: 0,
  createRevision: 0,
})

/** JSON with sorted names. */
function textOf(value: unknown): string {
  if (typeof value !== 'object' || value === null) return JSON.stringify(value)
  if (Array.isArray(value)) return `[${value.map(textOf)}]`
  const fields = value as Record<string, unknown>
  let text = ''
  for (const name of Object.keys(fields).sort())
    if (fields[name] !== undefined) text += `,"${name}":${textOf(fields[name])}`
  return `{${text.slice(1)}}`
}

const markOf = ({ brought: _, v: __, since: ___, ...fields }: ImportableRecord) =>
  hash('sha256', textOf(fields), 'base64url').slice(0, 16)

/** Whether the venue has left a record as the last import left it. */
export const isUntouched = (value: ImportableRecord): boolean => value.brought?.mark === markOf(value)

/** Whether all that a record says came from files, so that a later file may replace it. */
export const isFromFiles = (value: ImportableRecord): boolean => value.brought?.isMade === true && isUntouched(value)

export const made = <Value extends ImportableRecord>(
  value: Value,
  from: Pick<ImportOrigin, 'importId' | 'oldId' | 'production' | 'priceTypes'>,
): Value => ({
  ...value,
  brought: { ...from, isMade: true, mark: markOf(value) },
})

/** Another state of a record, which counts as untouched if the record does. */
export const markedAgain = <Value extends ImportableRecord>(value: Value, next: Value): Value =>
  isUntouched(value) ? { ...next, brought: { ...value.brought, mark: markOf(next) } } : next

/** A record keeps the changes of only a few imports. For an earlier one it counts as changed since, and so stays. */
function shortened(brought: ImportOrigin, left = 4): ImportOrigin {
  if (!brought.before) return brought
  if (left === 0) return { ...brought, mark: '', before: {} }
  const earlier = brought.before.brought as ImportOrigin | null
  return { ...brought, before: { ...brought.before, brought: earlier && shortened(earlier, left - 1) } }
}

/**
 * A record with these fields, and a note of what they were.
 * @param oldId its number in the old system, if it has had none
 * @returns undefined if it has them already
 */
export function changed<Value extends ImportableRecord>(
  value: Value,
  fields: Partial<Value>,
  importId: string,
  oldId?: string,
): Value | undefined {
  const differing = Object.keys(fields).filter(field => textOf(fields[field]) !== textOf(value[field]))
  if (differing.length === 0 && !oldId) return undefined
  const next = { ...value, ...fields }
  const { before: earlier, ...last } = value.brought ?? { before: undefined }
  const had = Object.fromEntries(differing.map(field => [field, value[field] ?? null]))
  const isOwn = value.brought?.importId === importId
  const before = isOwn
    ? earlier && { ...had, ...earlier }
    : { ...had, brought: value.brought ? shortened(value.brought) : null }
  return {
    ...next,
    brought: {
      ...last,
      ...(oldId && { oldId }),
      importId,
      isMade: isFromFiles(value) || undefined,
      mark: markOf(next),
      before,
    },
  }
}

/** A record as it was before its last import; undefined if that made it. */
export function unchangedFrom<Value extends ImportableRecord>(value: Value): Value | undefined {
  const before = value.brought?.before
  return (
    before && {
      ...value,
      brought: undefined,
      ...Object.fromEntries(Object.entries(before).map(([field, had]) => [field, had ?? undefined])),
    }
  )
}

/** A record as that import left it, before later ones changed it. */
export function asLeftBy<Value extends ImportableRecord>(value: Value, importId: string): Value {
  const earlier = wasChangedAfter(value, importId) && unchangedFrom(value)
  return earlier ? asLeftBy(earlier, importId) : value
}

/** Whether that import has written a record, and a later one has changed it. */
export function wasChangedAfter(value: ImportableRecord, importId: string): boolean {
  const earlier = value.brought?.before?.brought as ImportOrigin | null | undefined
  return earlier ? earlier.importId === importId || wasChangedAfter({ brought: earlier }, importId) : false
}
