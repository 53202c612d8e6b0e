import { existsSync } from 'node:fs'
import { readdir, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { mkdir, rm } from '../../../platform/os/file-system'

/** A mark holds in the period in which it was made, and in the next. */
const periodMs = 5 * 60_000
const prefix = `ticketcd-ports-${process.getuid?.() ?? 'own'}-`

/**
 * Marks a port as drawn, for all processes of this user. Nobody listens on a port between its drawing and its node's
 * start, or while the node restarts; without the mark, a second cluster could draw it then.
 * @returns false if it was drawn in the last five to ten minutes; true also where no mark can be written
 */
export async function markPort(port: number, now = Date.now()): Promise<boolean> {
  const period = Math.floor(now / periodMs)
  const [before, current] = [`${prefix}${period - 1}`, `${prefix}${period}`]
  if (existsSync(join(tmpdir(), before, String(port)))) return false
  try {
    const isNew = await mkdir(join(tmpdir(), current), { recursive: true, mode: 0o700 })
    if (isNew) await removeMarksBefore(period - 1)
    await writeFile(join(tmpdir(), current, String(port)), '', { flag: 'wx' })
    return true
  } catch (error) {
    const { code, syscall } = error as NodeJS.ErrnoException
    return !(code === 'EEXIST' && syscall === 'open')
  }
}

async function removeMarksBefore(period: number): Promise<void> {
  for (const name of await readdir(tmpdir()))
    if (name.startsWith(prefix) && Number(name.slice(prefix.length)) < period)
      await rm(join(tmpdir(), name), { recursive: true, force: true })
}
