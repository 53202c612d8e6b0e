import { existsSync } from 'node:fs'
import { open } from '../os/file-system'

const partBytes = 256 * 1024
const newline = 0x0a

/**
 * Reads a file's lines from last to first, each with its byte offset. The first item is the text after the last line
 * break, which is empty in a complete file. A missing file yields nothing.
 */
export async function* linesBackwards(path: string): AsyncGenerator<{ bytes: Buffer; start: number }> {
  if (!existsSync(path)) return
  const file = await open(path)
  try {
    let rest = Buffer.alloc(0)
    for (let to = (await file.stat()).size; to > 0; to -= partBytes) {
      const from = Math.max(0, to - partBytes)
      const { buffer } = await file.read(Buffer.alloc(to - from), 0, to - from, from)
      rest = Buffer.concat([buffer, rest])
      for (let at = rest.lastIndexOf(newline); at >= 0; at = rest.lastIndexOf(newline)) {
        yield { bytes: rest.subarray(at + 1), start: from + at + 1 }
        rest = rest.subarray(0, at)
      }
    }
    yield { bytes: rest, start: 0 }
  } finally {
    await file.close()
  }
}
