import { createHash } from 'node:crypto'
import { createReadStream } from 'node:fs'
import { pipeline } from 'node:stream/promises'

/** Reads in large chunks, because a package is hundreds of megabytes and each chunk waits for a turn of Electron's event loop. */
export async function sha256Of(file: string): Promise<string> {
  const hash = createHash('sha256')
  await pipeline(createReadStream(file, { highWaterMark: 1 << 22 }), hash)
  return hash.digest('hex')
}
