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

export const unitTests = vitestStep(
  'unit tests',
  ['unit', 'alone'],
  [`--maxWorkers=${availableParallelism()}`],
)

/** The native compiler takes a sixth of the time. `typescript` is installed for the tools that need its API. */
export const typeCheck = { name: 'types', args: [program('typescript-native/bin/tsc'), '--build'] }

/** @type {import('./steps.mjs').Step[]} */
export const linters = [
  { name: 'format and lint', args: [program('@biomejs/biome/bin/biome'), 'ci', '--colors=off'] },
  { name: 'import boundaries', args: [inProject('resources/start/boundaries.mjs')] },
  { name: 'dead code', args: [program('knip/bin/knip.js'), '--no-progress'] },
]
