import { createHash } from 'node:crypto'
import { mkdtempSync, readdirSync, rmSync, statSync } from 'node:fs'
import { tmpdir, uptime } from 'node:os'
import { join, resolve } from 'node:path'

/** Where documents lie while a viewer shows them. Only this user can read them: a ticket's code admits anyone. */
export interface DocumentFolders {
  /** A new temporary folder: a viewer may still have an earlier document of the same name open. */
  add(): string
  removeAll(): void
}

const anyTill = 'box-office-documents-'

/**
 * Also removes the documents that are left from earlier runs, since neither a shutdown nor a crash lets the application
 * clean up. Call it only in the one instance that runs for `dataDir`.
 */
export function documentFolders(dataDir: string): DocumentFolders {
  const thisTill = `${anyTill}${createHash('sha256').update(resolve(dataDir)).digest('hex').slice(0, 12)}-`
  const bootedAt = Date.now() - uptime() * 1_000
  const removeAll = () =>
    quietly(() => {
      for (const name of readdirSync(tmpdir()).filter(name => name.startsWith(anyTill)))
        quietly(() => {
          const path = join(tmpdir(), name)
          // Another till may be running, but not since before the computer started.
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
    // The folder is another user's, or a viewer on Windows holds a document open. The next start tries again.
  }
}
