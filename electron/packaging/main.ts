/** `npm run package [-- deb tar.gz zip]` writes the packages to `dist`. It runs on Linux. */
import { createHash } from 'node:crypto'
import { mkdir, mkdtemp, readFile, rm, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { version } from '../../package.json'
import { programName } from '../installation'
import { type Release, releaseFileName, thisPlatform } from '../installation/release'
import { inProject } from './application'
import { debianArch, layOutLinux, makeDeb, makeTarball } from './linux'
import { layOutWindows, makeZip } from './windows'

const kinds = ['deb', 'tar.gz', 'zip']
const dist = inProject('dist')
const sums: string[] = []

async function pack(name: string, folder: string, make: (folder: string, file: string) => Promise<void>) {
  await make(folder, join(dist, name))
  const bytes = await readFile(join(dist, name))
  const sha256 = createHash('sha256').update(bytes).digest('hex')
  sums.push(`${sha256}  ${name}\n`)
  process.stdout.write(`dist/${name}: ${Math.round(bytes.length / 1e6)} MB\n`)
  return { name, sha256 }
}

async function packAll(work: string): Promise<void> {
  const asked = process.argv.slice(2)
  if (process.platform !== 'linux')
    throw new Error('These packages are made on Linux. Elsewhere, use electron-builder.')
  if (asked.some(kind => !kinds.includes(kind))) throw new Error(`The packages are ${kinds.join(', ')}.`)
  const wants = (kind: string) => asked.length === 0 || asked.includes(kind)
  const [linux, windows] = [join(work, 'linux', programName), join(work, 'windows', programName)]
  const archives: Release['archives'] = {}
  await mkdir(dist, { recursive: true })
  if (wants('tar.gz') || wants('deb')) await layOutLinux(linux)
  if (wants('tar.gz'))
    archives[thisPlatform] = await pack(
      `${programName}-${version}-${thisPlatform}.tar.gz`,
      linux,
      makeTarball,
    )
  if (wants('deb')) await pack(`${programName}_${version}_${debianArch}.deb`, linux, makeDeb)
  if (wants('zip')) {
    await layOutWindows(windows)
    archives['win32-x64'] = await pack(`${programName}-${version}-windows-x64.zip`, windows, makeZip)
  }
  await writeFile(join(dist, 'SHA256SUMS'), sums.join(''))
  await writeFile(
    join(dist, releaseFileName),
    JSON.stringify({ version, archives } satisfies Release, null, 2),
  )
}

const work = await mkdtemp(join(tmpdir(), 'ticketcd-package-'))
try {
  await packAll(work)
} catch (error) {
  process.stderr.write(`${error instanceof Error ? error.message : error}\n`)
  process.exitCode = 1
} finally {
  await rm(work, { recursive: true, force: true })
}
