/** `npm run package [-- --for-tests] [tar.gz deb zip exe dmg]` writes the packages to `dist`. */
import { mkdir, mkdtemp, rm, stat, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { version } from '../../../package.json'
import { sha256Of } from '../../platform/files/sha256'
import { type Release, releaseFileName } from '../../platform/installation/release'
import { inProject } from './application'
import { kindsIn, type PackageKind } from './kinds'

const args = process.argv.slice(2)
const isForTests = args.includes('--for-tests')
const asked = args.filter(arg => arg !== '--for-tests')
const dist = isForTests ? 'dist/for-tests' : 'dist'
const systems: Record<string, string> = { linux: 'Linux', win32: 'Windows', darwin: 'macOS' }

async function make({ fileName, madeOn, make }: PackageKind) {
  if (!madeOn.includes(process.platform))
    throw new Error(`It can only be made on ${madeOn.map(each => systems[each]).join(' or ')}.`)
  const name = isForTests ? `for-tests-${fileName}` : fileName
  const file = inProject(dist, name)
  await make(file).catch(async (error: unknown) => {
    await rm(file, { force: true })
    throw error
  })
  return { name, sha256: await sha256Of(file), size: (await stat(file)).size }
}

/** Builds as many packages as possible and prints a summary. @returns whether every required package was built */
async function makeAll(kinds: Record<string, PackageKind>): Promise<boolean> {
  const archives: Release['archives'] = {}
  const sums: string[] = []
  const lines: string[] = []
  let isWhole = true
  await mkdir(inProject(dist), { recursive: true })
  for (const [word, kind] of Object.entries(kinds)) {
    if (asked.length > 0 && !asked.includes(word)) continue
    process.stderr.write(`Making the ${word}.\n`)
    try {
      const { name, sha256, size } = await make(kind)
      if (kind.updates) archives[kind.updates] = { name, sha256 }
      sums.push(`${sha256}  ${name}\n`)
      lines.push(`${dist}/${name}: ${Math.round(size / 1e6)} MB\n`)
    } catch (error) {
      lines.push(`No ${word}: ${error instanceof Error ? error.message : error}\n`)
      if (asked.includes(word) || (kind.madeOn.includes(process.platform) && !kind.isOptional))
        isWhole = false
    }
  }
  if (sums.length > 0) {
    const release: Release = { version, archives }
    await writeFile(inProject(dist, 'SHA256SUMS'), sums.join(''))
    await writeFile(inProject(dist, releaseFileName), JSON.stringify(release, null, 2))
  }
  process.stdout.write(lines.join(''))
  return isWhole
}

const work = await mkdtemp(join(tmpdir(), 'ticketcd-package-'))
try {
  const kinds = kindsIn(work, isForTests)
  const unknown = asked.find(word => !Object.hasOwn(kinds, word))
  if (unknown !== undefined)
    process.stderr.write(`"${unknown}" is unknown. Name ${Object.keys(kinds).join(', ')}, or --for-tests.\n`)
  process.exitCode = unknown === undefined && (await makeAll(kinds)) ? 0 : 1
} finally {
  await rm(work, { recursive: true, force: true })
}
