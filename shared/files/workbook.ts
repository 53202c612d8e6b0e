import type { XmlElement } from '@rgrove/parse-xml'
import { strFromU8, Unzip, UnzipInflate } from 'fflate'
import { odsSheets } from './ods'
import type { Sheet } from './sheet'
import { bytesAtMost, UnreadableFile } from './unreadable'
import { xlsxSheets } from './xlsx'
import { xmlOf } from './xml'

const wanted =
  /^(content\.xml|xl\/(workbook|styles|sharedStrings|_rels\/workbook|worksheets\/[^/]+)\.xml(\.rels)?)$/

/** Deflate compresses by at most 1,000 to 1, so one chunk cannot expand to much more than the limit. */
const pieceBytes = 16_000

/** The visible sheets of an `.xlsx` or `.ods` file. @throws UnreadableFile */
export function workbookSheets(bytes: Uint8Array): Sheet[] {
  const files = unzipped(bytes)
  const part = (path: string): XmlElement | undefined => {
    const content = files.get(path)
    return content && xmlOf(strFromU8(content))
  }
  const content = part('content.xml')
  return content ? odsSheets(content) : xlsxSheets(part)
}

/** Counts the bytes while decompressing, because an archive can lie about its sizes. */
function unzipped(bytes: Uint8Array): Map<string, Uint8Array> {
  const files = new Map<string, Uint8Array>()
  let unpacked = 0
  const archive = new Unzip(file => {
    if (file.name.endsWith('.csv')) throw new UnreadableFile('archive')
    if (!wanted.test(file.name)) return
    const pieces: Uint8Array[] = []
    file.ondata = (error, piece, isLast) => {
      if (error) throw error
      unpacked += piece.length
      if (Math.max(unpacked, file.originalSize ?? 0) > bytesAtMost)
        throw new UnreadableFile('unpacks-too-large', bytesAtMost)
      pieces.push(piece)
      if (isLast) files.set(file.name, joined(pieces))
    }
    file.start()
  })
  archive.register(UnzipInflate)
  try {
    for (let at = 0; at < bytes.length; at += pieceBytes)
      archive.push(bytes.subarray(at, at + pieceBytes), at + pieceBytes >= bytes.length)
  } catch (error) {
    throw error instanceof UnreadableFile ? error : new UnreadableFile('broken')
  }
  return files
}

function joined(pieces: readonly Uint8Array[]): Uint8Array {
  const whole = new Uint8Array(pieces.reduce((sum, piece) => sum + piece.length, 0))
  let at = 0
  for (const piece of pieces) {
    whole.set(piece, at)
    at += piece.length
  }
  return whole
}
