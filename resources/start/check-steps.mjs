import { inProject } from './project.mjs'
import { vitestReport } from './steps.mjs'

const program = path => inProject('node_modules', path)
const unit = vitestReport('unit')

/** @type {import('./steps.mjs').Step} */
export const unitTests = {
  name: 'unit tests',
  args: [
    program('vitest/vitest.mjs'),
    ...['run', '--project', 'unit', '--project', 'alone'],
    ...['--reporter=dot', '--reporter=json', `--outputFile.json=${unit.path}`],
  ],
  report: unit,
}

/**
 * The checks that only read the sources, the longest first.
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
