import { closeSync, existsSync, fstatSync, openSync, readdirSync, readSync } from 'node:fs'
import { join } from 'node:path'

/** The position of a log entry: its leader's term, and its index. */
export interface LogPosition {
  term: number
  index: number
}

/**
 * Positive if `one` is ahead of `other` under Raft's election rule. A later leader may have truncated an earlier leader's
 * entries, so the term takes precedence over the index.
 */
export const compareLogs = (one: LogPosition, other: LogPosition): number =>
  one.term - other.term || one.index - other.index

/** Where a node's log ends on disk. The node does not have to be running. A partly written record is ignored. */
export interface LogEnd {
  /** In hexadecimal, as shown by etcd's own tools. */
  memberId: string
  last: LogPosition
  /** When the node last wrote to the log. */
  writtenAt: Date
}

/** A log segment's name consists of its number and the index of its first entry (etcd, server/storage/wal/util.go). */
export const segmentName = /^[\da-f]{16}-([\da-f]{16})\.wal$/

export const logFolder = (dataPath: string): string => join(dataPath, 'member', 'wal')

/**
 * Reads the end of a node's log without starting the node. The last segment is enough, because each segment begins with
 * the node's id and its state at that time.
 * @param dataPath the node's `data-dir`
 * @returns undefined if there is no log, or its beginning is invalid
 */
export function readLogEnd(dataPath: string): LogEnd | undefined {
  const folder = logFolder(dataPath)
  const name =
    existsSync(folder) &&
    readdirSync(folder)
      .filter(one => segmentName.test(one))
      .sort()
      .at(-1)
  if (!name) return undefined
  const firstIndex = Number.parseInt(segmentName.exec(name)?.[1] ?? '', 16)
  const file = openSync(join(folder, name), 'r')
  try {
    const last = lastRecords(file)
    const [member, entry, snapshot] = (['metadata', 'entry', 'snapshot'] as const).map(type =>
      last.get(recordTypes[type]),
    )
    if (!member) return undefined
    const end = entry
      ? { term: Number(entry.numbers[2]), index: Number(entry.numbers[3]) }
      : { term: 0, index: Math.max(0, firstIndex - 1) }
    // A snapshot received from another node replaces all entries up to its index.
    const isFurther = snapshot && snapshot.at > (entry?.at ?? 0) && Number(snapshot.numbers[1]) > end.index
    return {
      memberId: (member.numbers[1] ?? 0n).toString(16),
      last: isFurther ? { term: Number(snapshot.numbers[2] ?? 0n), index: Number(snapshot.numbers[1]) } : end,
      writtenAt: fstatSync(file).mtime,
    }
  } finally {
    closeSync(file)
  }
}

/** Record types (etcd, server/storage/wal/wal.go). */
export const recordTypes = { metadata: 1, entry: 2, state: 3, checksum: 4, snapshot: 5 }

interface LogRecord {
  /** The record's offset in the segment. */
  at: number
  /** The leading numeric fields of the content, indexed by protobuf field number. */
  numbers: (bigint | undefined)[]
}

/** Skip a segment's leading checksum record, because on Windows a running node locks the first byte so that it cannot be read. */
const firstRecordBytes = 16
const chunkBytes = 1024 * 1024
/** Only the head of a record is read: length, type, checksum, and the leading numbers of its content. */
const headBytes = 96

/**
 * The last record of each type in a segment. A record consists of an eight-byte length (whose top byte gives the padding)
 * and the content. The log ends at a zero length or an incomplete record. There may be a million records, so all other
 * records are skipped without being decoded.
 */
function lastRecords(file: number): Map<number, LogRecord> {
  const { size } = fstatSync(file)
  const chunk = Buffer.alloc(chunkBytes)
  const found = new Map<number, { at: number; head: Buffer }>()
  let chunkAt = 0
  let filled = 0
  let last: (number | undefined)[] = []
  /** Copy the heads out before the next read overwrites the chunk. */
  const keep = () => {
    for (const [type, at] of last.entries())
      if (at !== undefined)
        found.set(type, { at, head: Buffer.from(chunk.subarray(at - chunkAt, at - chunkAt + headBytes)) })
    last = []
  }
  for (let at = firstRecordBytes; at + headBytes <= size; ) {
    if (at + headBytes > chunkAt + filled) {
      keep()
      chunkAt = at
      filled = readSync(file, chunk, 0, chunkBytes, at)
      if (filled < headBytes) break
    }
    const here = at - chunkAt
    const high = chunk.readUInt32LE(here + 4)
    const length = chunk.readUInt32LE(here) + (high & 0xffffff) * 2 ** 32
    const next = at + 8 + length + (high >= 2 ** 31 ? (high >>> 24) & 7 : 0)
    if (length === 0 || next > size) break
    last[chunk[here + 9] ?? 0] = at
    at = next
  }
  keep()
  return new Map([...found].map(([type, { at, head }]) => [type, { at, numbers: contentNumbers(head) }]))
}

/** The length is followed by the record's fields: the numeric type and checksum, then the content. */
function contentNumbers(head: Buffer): (bigint | undefined)[] {
  return numbersIn(numbersIn(head.subarray(8)).text).numbers
}

/** Returns a message's leading numeric fields, indexed by field number, and the content of its first non-numeric field. */
export function numbersIn(bytes: Buffer): { numbers: (bigint | undefined)[]; text: Buffer } {
  const numbers: (bigint | undefined)[] = []
  let at = 0
  const next = (): bigint => {
    let value = 0n
    for (let shift = 0n; at < bytes.length; shift += 7n) {
      const byte = BigInt(bytes[at++] ?? 0)
      value |= (byte & 127n) << shift
      if (byte < 128n) break
    }
    return value
  }
  while (at < bytes.length) {
    const tag = Number(next())
    const value = next()
    if ((tag & 7) !== 0) return { numbers, text: bytes.subarray(at, at + Number(value)) }
    numbers[tag >> 3] = value
  }
  return { numbers, text: Buffer.alloc(0) }
}
