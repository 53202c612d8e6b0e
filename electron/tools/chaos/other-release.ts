import { spawnSync } from 'node:child_process'
import { existsSync } from 'node:fs'
import { cp, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { formatVersions } from '../../data/keyspace'
import { bundled } from '../bench/bundled'
import { sourcesOf } from '../testing/packages/sources-of'
import type { ChaosAttempt } from './history'

const root = join(import.meta.dirname, '..', '..', '..')

/** The previous release listed in docs/reference/formats.md, and the highest format version it supports. */
export const previousRelease = { commit: '66e3a99d', level: formatVersions.changes }

/**
 * Allows for a known bug of the previous release. If a sale's response is lost and its seats are moved or swapped before
 * the retry, that release refuses its own sale with `ORDER_EXISTS`. The order must still be made at most once.
 */
export const allowingKnownBugs = (attempt: ChaosAttempt): ChaosAttempt =>
  attempt.code === 'ORDER_EXISTS' ? { ...attempt, outcome: 'unknown' } : attempt

/** Whether `commit` is the previous release or a later commit. False in a clone without its history. */
export const canRunBeside = (commit: string): boolean =>
  spawnSync('git', ['merge-base', '--is-ancestor', '--end-of-options', previousRelease.commit, commit], {
    cwd: root,
  }).status === 0

/** Bundles another commit's chaos test terminal as `tillScript`, to be run with this checkout's packages. */
export async function unpackRelease(commit: string): Promise<{ tillScript: string } & AsyncDisposable> {
  const sources = await sourcesOf(commit)
  // The folder moved after 0.11.0.
  const folder = existsSync(join(sources.folder, 'electron/tools')) ? 'tools/chaos' : 'lab/campaign'
  const source = join(sources.folder, 'electron', folder, 'till/terminal-process.ts')
  return { ...sources, tillScript: await bundled(source, [], join(sources.folder, 'out')) }
}

/** Builds the previous release with its own configuration, but only its core, because the pages take much longer. */
export async function buildPreviousRelease(): Promise<{ script: string } & AsyncDisposable> {
  const sources = await sourcesOf(previousRelease.commit)
  const config = "import all from './electron.vite.config'\nexport default { main: all.main }"
  await writeFile(join(sources.folder, 'core.config.ts'), config)
  await sources.build('--config', 'core.config.ts')
  // A till does not start without a page to serve.
  await cp(join(sources.folder, 'renderer/index.html'), join(sources.folder, 'out/renderer/index.html'))
  return { ...sources, script: join(sources.folder, 'out/main/command.js') }
}
