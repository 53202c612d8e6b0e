import type { FileHandle } from 'node:fs/promises'
import { open } from '../../../platform/os/file-system'

/** Metadata from a font file. Source: the OpenType specification, tables `OS/2` and `cmap`. */
export interface FontFile {
  path: string
  /** From 100 to 900. Undefined for a variable font, which has many weights. */
  weight: number | undefined
  isSlanted: boolean
  /** The code points that the font may cover, as alternating first and last values of each range. */
  ranges: Uint32Array
}

/** In real fonts, none of the tables that we read is longer than this. */
const mostTableBytes = 2_000_000

/**
 * Reads only the few tables that describe a font. For a collection, reads the first font.
 * @returns undefined if the file is unreadable or not an outline font
 */
export async function readFontFile(path: string): Promise<FontFile | undefined> {
  let file: FileHandle | undefined
  try {
    file = await open(path)
    const tables = await tablesOf(file)
    const [style, letters] = await Promise.all([tables.get('OS/2')?.(), tables.get('cmap')?.()])
    if (!letters || !['glyf', 'CFF ', 'CFF2'].some(name => tables.has(name))) return undefined
    return {
      path,
      weight: tables.has('fvar') ? undefined : (style?.readUInt16BE(4) ?? 400),
      isSlanted: ((style?.readUInt16BE(62) ?? 0) & 1) === 1,
      ranges: rangesOf(letters),
    }
  } catch {
    return undefined
  } finally {
    await file?.close()
  }
}

export function mayHave({ ranges }: FontFile, codePoint: number): boolean {
  let [from, until] = [0, ranges.length / 2]
  while (until - from > 1) {
    const middle = (from + until) >> 1
    if ((ranges[2 * middle] ?? 0) <= codePoint) from = middle
    else until = middle
  }
  return (ranges[2 * from] ?? 0) <= codePoint && codePoint <= (ranges[2 * from + 1] ?? -1)
}

/** Maps each table name to a function that reads the table. */
async function tablesOf(file: FileHandle): Promise<Map<string, () => Promise<Buffer>>> {
  const read = async (position: number, length: number) => {
    const buffer = Buffer.alloc(Math.min(length, mostTableBytes))
    return buffer.subarray(0, (await file.read({ buffer, position })).bytesRead)
  }
  const start = await read(0, 1_024)
  const head = start.toString('latin1', 0, 4) === 'ttcf' ? await read(start.readUInt32BE(12), 1_024) : start
  return new Map(
    Array.from({ length: head.readUInt16BE(4) }, (_, n) => {
      const row = head.subarray(12 + 16 * n)
      const [position, length] = [row.readUInt32BE(8), row.readUInt32BE(12)]
      return [row.toString('latin1', 0, 4), () => read(position, length)]
    }),
  )
}

/** A `cmap` has several subtables. Format 12 covers all of Unicode, and format 4 covers the first 65,536 code points. */
function rangesOf(cmap: Buffer): Uint32Array {
  const lists = Array.from({ length: cmap.readUInt16BE(2) }, (_, n) =>
    cmap.subarray(cmap.readUInt32BE(8 + 8 * n)),
  )
  const [wide, narrow] = [12, 4].map(format => lists.find(list => list.readUInt16BE(0) === format))
  if (wide) {
    const length = 2 * Math.min(wide.readUInt32BE(12), wide.length)
    return Uint32Array.from({ length }, (_, n) => wide.readUInt32BE(16 + 12 * (n >> 1) + 4 * (n % 2)))
  }
  if (!narrow) return new Uint32Array()
  const length = narrow.readUInt16BE(6)
  return Uint32Array.from({ length }, (_, n) => narrow.readUInt16BE(n % 2 ? 13 + n : 16 + length + n))
}
