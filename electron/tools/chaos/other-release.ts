import { execFileSync, spawnSync } from 'node:child_process'
import { existsSync } from 'node:fs'
import { mkdtemp, rm, symlink } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { formatVersions } from '../../data/keyspace'
import { bundled } from '../bench/bundled'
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
  const dir = await mkdtemp(join(tmpdir(), 'box-office-release-'))
  execFileSync('git', ['archive', '--output', join(dir, 'sources.tar'), commit], { cwd: root })
  execFileSync('tar', ['-xf', 'sources.tar'], { cwd: dir })
  await symlink(join(root, 'node_modules'), join(dir, 'node_modules'), 'junction')
  // The folder moved after 0.11.0.
  const folder = existsSync(join(dir, 'electron/tools')) ? 'tools/chaos' : 'lab/campaign'
  const source = join(dir, 'electron', folder, 'till/terminal-process.ts')
  return {
    tillScript: await bundled(source, [], join(dir, 'out')),
    [Symbol.asyncDispose]: () => rm(dir, { recursive: true, force: true }),
  }
}
