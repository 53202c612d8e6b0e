import { createHash } from 'node:crypto'
import { mkdtempSync, readdirSync, rmSync, statSync } from 'node:fs'
import { tmpdir, uptime } from 'node:os'
import { join, resolve } from 'node:path'

/** Temporary folders for open documents. Only this user can read them, because a ticket's code is enough to gain entry. */
export interface DocumentFolders {
  /** Creates a new temporary folder, because a viewer may still have an earlier document of the same name open. */
  add(): string
  removeAll(): void
}

const anyTill = 'box-office-documents-'

/**
 * Also removes documents left by earlier runs, since the application cannot clean up after a system shutdown or a crash.
 * Call this only in the one instance that is running for `dataDir`.
 */
export function documentFolders(dataDir: string): DocumentFolders {
  const thisTill = `${anyTill}${createHash('sha256').update(resolve(dataDir)).digest('hex').slice(0, 12)}-`
  const bootedAt = Date.now() - uptime() * 1_000
  const removeAll = () =>
    quietly(() => {
      for (const name of readdirSync(tmpdir()).filter(name => name.startsWith(anyTill)))
        quietly(() => {
          const path = join(tmpdir(), name)
          // Another till may be running, but it cannot be using a folder from before the last boot.
          if (name.startsWith(thisTill) || statSync(path).mtimeMs < bootedAt)
            rmSync(path, { recursive: true })
        })
    })
  removeAll()
  return { add: () => mkdtempSync(join(tmpdir(), thisTill)), removeAll }
}

function quietly(work: () => void): void {
  try {
    work()
  } catch {
    // The folder belongs to another user, or a viewer on Windows has a document open. Retry at the next start.
  }
}
