import { availableParallelism } from 'node:os'
import { inProject } from './project.mjs'
import { vitestReport } from './steps.mjs'

const program = path => inProject('node_modules', path)

/** @returns {import('./steps.mjs').Step} a step that runs these projects from vitest.config.ts */
export function vitestStep(name, projects, more = []) {
  const report = vitestReport(projects[0])
  const reporters = ['--reporter=default', '--reporter=json', `--outputFile.json=${report.path}`]
  const chosen = projects.map(project => `--project=${project}`)
  return { name, args: [program('vitest/vitest.mjs'), 'run', ...chosen, ...reporters, ...more], report }
}

const onAllCores = [`--maxWorkers=${availableParallelism()}`]

export const unitTests = vitestStep('unit tests', ['unit', 'alone', 'slow'], onAllCores)
export const quickUnitTests = vitestStep('unit tests', ['unit', 'alone'], onAllCores)
export const slowUnitTests = vitestStep('slow unit tests', ['slow'], onAllCores)

/**
 * The static checks, slowest first.
 *
 * @type {import('./steps.mjs').Step[]}
 */
export const sourceChecks = [
  // The native compiler takes a sixth of the time. `typescript` is installed for the tools that need its API.
  { name: 'types', args: [program('typescript-native/bin/tsc'), '--build'] },
  { name: 'dead code', args: [program('knip/bin/knip.js'), '--no-progress'] },
  { name: 'import boundaries', args: [inProject('resources/start/boundaries.mjs')] },
  { name: 'format and lint', args: [program('@biomejs/biome/bin/biome'), 'ci', '--colors=off'] },
]
