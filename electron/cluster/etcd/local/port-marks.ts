import { existsSync } from 'node:fs'
import { readdir, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { mkdir, rm } from '../../../platform/os/file-system'

/** A mark is valid for the period in which it was made and for the next one. */
const periodMs = 5 * 60_000
const prefix = `ticketcd-ports-${process.getuid?.() ?? 'own'}-`

/**
 * Marks a port as allocated, so that none of this user's processes picks it. A port is unbound from its allocation until
 * its node starts, and again while the node restarts. Without the mark, a second cluster could pick the port during that
 * time.
 * @returns false if the port was allocated in the last five to ten minutes; otherwise true, even if the mark cannot be
 * written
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
