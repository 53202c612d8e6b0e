import { readdir } from 'node:fs/promises'
import { join } from 'node:path'
import { open, readFile } from '../../../platform/os/file-system'
import { logFolder, numbersIn, recordTypes, segmentName } from '../local/log-end'

/**
 * Marks all entries in a stopped node's log as committed, so that the node applies them at its next start. A node only
 * learns of a commit from the next message, so the last confirmed sales are in its log but not yet marked as committed.
 * @param dataPath a copy of the node's `data-dir`, which must never join its cluster again
 * @returns the index of the last entry
 */
export async function commitLog(dataPath: string): Promise<number> {
  const folder = logFolder(dataPath)
  const name = (await readdir(folder))
    .filter(one => segmentName.test(one))
    .sort()
    .at(-1)
  if (!name) throw new Error(`${folder} has no log.`)
  const path = join(folder, name)
  const segment = await readFile(path)
  let index = Number.parseInt(segmentName.exec(name)?.[1] ?? '', 16) - 1
  let [term, sum, end] = [0, 0, 0]
  for (const record of soundRecords(segment)) {
    const [, first = 0, second = 0, third = 0] = numbersIn(record.content).numbers.map(Number)
    if (record.type === recordTypes.entry) [term, index] = [Math.max(term, second), third]
    if (record.type === recordTypes.state) [term, index] = [Math.max(term, first), Math.max(index, third)]
    sum = record.sum
    end = record.end
  }
  if (end === 0) throw new Error(`${path} is damaged.`)
  const state = Buffer.from([...field(1, term), ...field(2, 0), ...field(3, index)])
  const record = [
    ...field(1, recordTypes.state),
    ...field(2, checksum(sum, state)),
    (3 << 3) | 2,
    state.length,
    ...state,
  ]
  const padding = -record.length & 7
  const frame = Buffer.alloc(8 + record.length + padding)
  frame.writeUInt32LE(record.length)
  if (padding > 0) frame[7] = 0x80 | padding
  frame.set(record, 8)
  const file = await open(path, 'r+')
  try {
    await file.truncate(end)
    await file.write(frame, 0, frame.length, end)
  } finally {
    await file.close()
  }
  return index
}

/** Yields records until it reaches one that a power cut left incomplete. Each checksum continues from the previous one. */
function* soundRecords(segment: Buffer) {
  for (let at = 0, sum = 0; at + 8 <= segment.length; ) {
    const length = segment.readUInt32LE(at)
    const end = at + 8 + length + (-length & 7)
    if (length === 0 || end > segment.length) return
    const { numbers, text: content } = numbersIn(segment.subarray(at + 8, at + 8 + length))
    const [type, written] = [Number(numbers[1]), Number(numbers[2])]
    sum = type === recordTypes.checksum ? written : checksum(sum, content)
    if (sum !== written) return
    yield { type, content, sum, end }
    at = end
  }
}

/** Encodes a numeric protobuf field. */
function field(number: number, value: number): number[] {
  const bytes = [number << 3]
  let rest = value
  for (; rest >= 128; rest = Math.floor(rest / 128)) bytes.push((rest % 128) | 128)
  return [...bytes, rest]
}

/** The lookup table for CRC-32C, which Node does not provide. */
const table = Uint32Array.from({ length: 256 }, (_, byte) => {
  let value = byte
  for (let bit = 0; bit < 8; bit++) value = value & 1 ? 0x82f63b78 ^ (value >>> 1) : value >>> 1
  return value
})

function checksum(before: number, bytes: Buffer): number {
  let sum = ~before
  for (let at = 0; at < bytes.length; at++) sum = (table[(sum ^ (bytes[at] ?? 0)) & 255] ?? 0) ^ (sum >>> 8)
  return ~sum >>> 0
}
