/** A capability has a folder of its name in each of these. So a test's path says whose it is. */
import { existsSync, readdirSync } from 'node:fs'
import { inProject } from './project.mjs'

const homes = ['shared', 'electron/services', 'renderer/features', 'e2e']

export const capabilities = [
  ...new Set(['electron/services', 'renderer/features'].flatMap(home => readdirSync(inProject(home)))),
].sort()

/** The capability's folders that exist, each with a slash at its end. */
export const foldersOf = name =>
  homes.map(home => `${home}/${name}/`).filter(path => existsSync(inProject(path)))

/** The capability whose folder has this test file; `other` for a test of the engine, the hosts or the tools. */
export function capabilityOf(path) {
  const slashed = `/${path.replaceAll('\\', '/')}`
  return capabilities.find(name => homes.some(home => slashed.includes(`/${home}/${name}/`))) ?? 'other'
}

/**
 * One line with the seconds that the tests of each capability took, the most first. Tests run side by side, so the sum
 * is more than the run's own time.
 *
 * @param {readonly { path: string, seconds: number }[]} files
 */
export function secondsByCapability(files) {
  const sums = new Map()
  for (const { path, seconds } of files)
    sums.set(capabilityOf(path), (sums.get(capabilityOf(path)) ?? 0) + seconds)
  const named = [...sums]
    .sort(([, one], [, other]) => other - one)
    .map(([name, sum]) => `${name} ${Math.round(sum)}`)
  return `Seconds by capability: ${named.join(', ')}`
}
