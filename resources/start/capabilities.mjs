/** Each of these directories has a folder named after each capability, so a test's path identifies its capability. */
import { existsSync, readdirSync } from 'node:fs'
import { inProject } from './project.mjs'

const homes = ['shared', 'electron/services', 'renderer/features', 'e2e']

export const capabilities = [
  ...new Set(['electron/services', 'renderer/features'].flatMap(home => readdirSync(inProject(home)))),
].sort()

/** The capability's existing folders, each with a trailing slash. */
export const foldersOf = name =>
  homes.map(home => `${home}/${name}/`).filter(path => existsSync(inProject(path)))

/** The capability that this test file belongs to; `other` for a test of the engine, the hosts or the tools. */
export function capabilityOf(path) {
  const slashed = `/${path.replaceAll('\\', '/')}`
  return capabilities.find(name => homes.some(home => slashed.includes(`/${home}/${name}/`))) ?? 'other'
}

/**
 * Formats one line with each capability's test time in seconds, slowest first. Tests run in parallel, so the total
 * exceeds the run's wall-clock time.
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
