/** What Linux and macOS have in common. */

import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { open } from 'node:fs/promises'
import type { Files, Paths, WakeLock } from './model'

export const files: Files = {
  whenReleased: operation => operation(),
  async syncFolder(path) {
    const folder = await open(path)
    try {
      await folder.sync()
    } catch (error) {
      // Some network disks cannot sync a folder. PostgreSQL ignores the same two errors (fsync_fname).
      if (!['EINVAL', 'EBADF'].includes((error as NodeJS.ErrnoException).code ?? '')) throw error
    } finally {
      await folder.close()
    }
  },
}

export const paths: Paths = {
  read(text) {
    if (text.startsWith('/')) return { path: text }
    return { problem: /^([a-z]:|\\)/i.test(text) ? 'foreign' : 'relative' }
  },
}

export function resume(pid: number): void {
  try {
    process.kill(pid, 'SIGCONT')
  } catch {
    // The process has already exited.
  }
}

/**
 * Runs a tool that keeps the computer awake while its child command runs. That command is `cat`. Its echo confirms that
 * the lock is held. It exits when its input closes, which happens no matter how this process ends.
 */
export async function keepAwakeWith(tool: string, ...flags: string[]): Promise<WakeLock> {
  const child = spawn(tool, [...flags, 'cat'], { stdio: ['pipe', 'pipe', 'ignore'] })
  child.stdin.on('error', () => {}).write('\n')
  const isHeld = await Promise.race([
    once(child.stdout, 'data').then(() => true as const),
    once(child, 'close').then(() => 'unknown' as const),
  ]).catch(() => 'unknown' as const)
  return { isHeld, release: () => void child.stdin.end() }
}
