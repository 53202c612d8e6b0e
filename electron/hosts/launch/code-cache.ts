import { readdir } from 'node:fs/promises'
import nodeModule from 'node:module'
import { basename, join } from 'node:path'
import { defaultCacheDir } from '../../cluster/data-folder'
import type { Log } from '../../platform/logging/log'
import { rm } from '../../platform/os/file-system'

/** Node 20 has neither function. */
const { enableCompileCache, flushCompileCache = () => {} } = nodeModule as {
  enableCompileCache?(folder: string): unknown
  flushCompileCache?(): void
}

/** The name of a built file contains a hash of its code and of all the code that it can load. */
const build = basename(import.meta.filename, '.js')

/**
 * Lets V8 reuse what it compiled at the last start, for every module that loads from now on, and removes the caches of
 * other builds. Node ignores a cache that does not match its source.
 */
export async function openCodeCache(log: Log): Promise<void> {
  if (!enableCompileCache) return
  try {
    const folder = join(defaultCacheDir(), 'code')
    enableCompileCache(join(folder, build))
    for (const name of await readdir(folder))
      if (name !== build) await rm(join(folder, name), { recursive: true, force: true })
  } catch (err) {
    log.warn(
      { 'event.action': 'code-not-cached', err },
      'the cache folder is unusable, so starts take longer',
    )
  }
}

/** Node saves the cache only at an orderly exit, which a till that is simply switched off never reaches. */
export const saveCodeCache = (): void => flushCompileCache()
