import { execFileSync, spawnSync } from 'node:child_process'
import { existsSync } from 'node:fs'
import { mkdtemp, rm, symlink } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'

const root = join(import.meta.dirname, '..', '..', '..')

/** False in a clone without its history. */
export const hasCommit = (commit: string): boolean =>
  spawnSync('git', ['cat-file', '-e', '--end-of-options', `${commit}^{commit}`], { cwd: root }).status === 0

/** Unpacks the sources of another commit, to be run with this checkout's packages. `tillScript` is its campaign's terminal. */
export async function unpackRelease(commit: string): Promise<{ tillScript: string } & AsyncDisposable> {
  const dir = await mkdtemp(join(tmpdir(), 'box-office-release-'))
  execFileSync('git', ['archive', '--output', join(dir, 'sources.tar'), commit], { cwd: root })
  execFileSync('tar', ['-xf', 'sources.tar'], { cwd: dir })
  await symlink(join(root, 'node_modules'), join(dir, 'node_modules'), 'junction')
  // Up to release 0.3.0 the campaign was a part of the command line.
  const home = existsSync(join(dir, 'electron', 'lab')) ? 'lab' : 'cli'
  return {
    tillScript: join(dir, 'electron', home, 'campaign', 'till', 'terminal-process.ts'),
    [Symbol.asyncDispose]: () => rm(dir, { recursive: true, force: true }),
  }
}
