import { open } from 'node:fs/promises'
import { textOf } from '#shared/halls/files/text'
import { kindOf } from '#shared/imports/file/columns'
import { tableIn } from './lists/import-list'

const sampleBytes = 64_000

/** What `--as` would say of a file; undefined if its content does not tell. @throws CommandFailure for a file that cannot be read */
export async function kindOfFile(path: string): Promise<string | undefined> {
  const start = await beginningOf(path)
  if (start === undefined) return undefined
  if (/^(\{\s*)?"?(user|event|ticket):|"key"\s*:|"kvs"\s*:/m.test(start)) return 'ticketcd'
  if (/^\s*[{[]/.test(start)) return /"(zones|layout|categories)"/.test(start) ? 'plan' : 'ticketcd'
  if (/^\s*</.test(start)) return 'plan'
  return kindOf(await tableIn(path))
}

async function beginningOf(path: string): Promise<string | undefined> {
  const file = await open(path).catch(() => undefined)
  try {
    const read = await file?.read(Buffer.alloc(sampleBytes), 0, sampleBytes, 0)
    return read && textOf(read.buffer.subarray(0, read.bytesRead))
  } catch {
    // A workbook is no text.
    return ''
  } finally {
    await file?.close()
  }
}
