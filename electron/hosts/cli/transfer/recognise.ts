import { kindOf } from '#shared/imports/file/columns'
import { kindOfText, tellingBytes } from '#shared/imports/file/not-a-list'
import { open } from '../../../platform/os/file-system'
import type { Invocation } from '../command'
import { tableIn } from './lists/import-list'

/** Detects a file's `--as` value from its content, if possible. @throws CommandFailure if the file cannot be read */
export async function kindOfFile(path: string, invocation: Invocation): Promise<string | undefined> {
  const file = await open(path).catch(() => undefined)
  const read = await file?.read(Buffer.alloc(tellingBytes), 0, tellingBytes, 0).catch(() => undefined)
  await file?.close()
  return (
    read && (kindOfText(read.buffer.subarray(0, read.bytesRead)) ?? kindOf(await tableIn(path, invocation)))
  )
}
