import { execFile } from 'node:child_process'
import { mkdir, readdir, writeFile } from 'node:fs/promises'
import { dirname, join } from 'node:path'
import { promisify } from 'node:util'
import { version } from '../../../../package.json'
import { sha256Of } from '../../../platform/files/sha256'
import { programName } from '../../../platform/installation'
import { type Release, releaseFileName } from '../../../platform/installation/release'
import { buildTarget } from '../../../platform/os'
import { makeTarball } from '../../packaging/linux'

const run = promisify(execFile)

/** Fills `folder` with links to a package's files, and makes the command report `newer` as its version. */
export async function linkAsVersion(installed: string, folder: string, newer: string): Promise<void> {
  await mkdir(folder, { recursive: true })
  await run('cp', ['-al', ...(await readdir(installed)), folder], { cwd: installed })
  const cwd = join(folder, 'out/main')
  const scripts = (await readdir(cwd, { recursive: true })).filter(path => path.endsWith('.js'))
  await run('sed', ['-i', `s/"${version}"/"${newer}"/`, ...scripts], { cwd })
}

/** Publishes a staged package as an uncompressed update, next to its folder. @returns the update source for a till to check */
export async function offer(folder: string, offered: string): Promise<string> {
  const source = dirname(folder)
  const name = `${programName}.tar`
  await makeTarball(folder, join(source, name), [])
  const sha256 = await sha256Of(join(source, name))
  const release: Release = { version: offered, archives: { [buildTarget]: { name, sha256 } } }
  await writeFile(join(source, releaseFileName), JSON.stringify(release))
  return source
}
