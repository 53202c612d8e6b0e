import { execFile } from 'node:child_process'
import { mkdtemp, rm, symlink } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { promisify } from 'node:util'

const root = join(import.meta.dirname, '../../../..')
const run = promisify(execFile)

/** Unpacks another commit into a temporary folder, where it uses this checkout's packages. */
export async function sourcesOf(commit: string) {
  const folder = await mkdtemp(join(tmpdir(), 'box-office-release-'))
  await run('git', ['archive', '--output', join(folder, 'sources.tar'), commit], { cwd: root })
  await run('tar', ['-xf', 'sources.tar'], { cwd: folder })
  await symlink(join(root, 'node_modules'), join(folder, 'node_modules'), 'junction')
  const node = (...args: string[]) => run(process.execPath, args, { cwd: folder })
  return {
    folder,
    node,
    build: (...flags: string[]) =>
      node('node_modules/electron-vite/bin/electron-vite.js', 'build', '--logLevel=error', ...flags),
    [Symbol.asyncDispose]: () => rm(folder, { recursive: true, force: true }),
  }
}
