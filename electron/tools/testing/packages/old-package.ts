import { execFile } from 'node:child_process'
import { existsSync } from 'node:fs'
import { mkdir, mkdtemp, rename, rm } from 'node:fs/promises'
import { dirname, join } from 'node:path'
import { promisify } from 'node:util'
import { inProject } from '../../packaging/application'
import { sourcesOf } from './sources-of'

const run = promisify(execFile)

/** Release 0.10.0, the last to be packaged without Electron. */
const commit = '8eae4a00'
const kept = inProject('node_modules/.cache/ticketcd', `package-${commit}`)

/** The commit is missing from shallow clones and source archives. `git fetch --unshallow` fetches it. */
export const hasOldPackage =
  existsSync(kept) ||
  (await run('git', ['cat-file', '-e', commit], { cwd: inProject() }).then(Boolean, () => false))

/** Copies the unpacked 0.10.0 Linux package to `folder`. The first call builds the package with that release's own scripts. */
export async function copyOldPackage(folder: string): Promise<void> {
  if (!existsSync(kept)) await buildOldPackage()
  await run('cp', ['-R', kept, folder])
}

async function buildOldPackage(): Promise<void> {
  await mkdir(dirname(kept), { recursive: true })
  await using sources = await sourcesOf(commit)
  const draft = await mkdtemp(`${kept}-draft-`)
  try {
    await sources.build()
    const layOut = "await (await import('./electron/packaging/linux.ts')).layOutLinux(process.argv[1])"
    await sources.node('--import', 'tsx', '--input-type=module', '-e', layOut, join(draft, 'package'))
    await rename(join(draft, 'package'), kept)
  } finally {
    await rm(draft, { recursive: true, force: true })
  }
}
