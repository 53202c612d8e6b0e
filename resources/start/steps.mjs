import { mkdirSync, readFileSync, rmSync } from 'node:fs'
import { availableParallelism } from 'node:os'
import { dirname } from 'node:path'
import { capture } from './child.mjs'
import { inProject, say } from './project.mjs'

/**
 * One step of a check or a test run.
 *
 * @typedef {object} Step
 * @property {string} name
 * @property {string[]} args the arguments for Node
 * @property {Counter} [report] where to find the step's test counts; without it the step counts as one test
 * @property {boolean} [mayBeEmpty] finding no tests is not a failure
 * @property {NodeJS.ProcessEnv} [env] added to our environment
 *
 * @typedef {object} Counter
 * @property {string} path a file the step writes
 * @property {(report: any) => Counts} read
 * @property {{ line: RegExp, unit: string }} [progress] the line that the step prints for each finished item
 *
 * @typedef {{ passed: number, failed: number, skipped: number, times?: Time[] }} Counts
 * @typedef {{ path: string, seconds: number }} Time the duration of one file's tests
 * @typedef {Counts & { name: string, seconds: number, output: string }} Outcome
 */

/** The output of vitest's JSON reporter. */
export const vitestReport = name => ({
  path: inProject('out', 'test', `${name}.json`),
  read: report => ({
    passed: report.numPassedTests,
    failed: report.numFailedTests,
    skipped: report.numPendingTests + report.numTodoTests,
    times: report.testResults.map(file => ({
      path: file.name,
      seconds: (file.endTime - file.startTime) / 1000,
    })),
  }),
  progress: { line: /^ [✓❯↓] /, unit: 'files' },
})

/** The output of Playwright's JSON reporter. */
export const playwrightReport = name => ({
  path: inProject('out', 'test', `${name}.json`),
  read: ({ stats, suites }) => ({
    passed: stats.expected,
    failed: stats.unexpected + stats.flaky,
    skipped: stats.skipped,
    times: suites.flatMap(timesIn),
  }),
  progress: { line: /^ +(✓|✘|ok|x|-) +\d+ /, unit: 'tests' },
})

const timesIn = ({ specs, suites = [] }) => [
  ...specs.flatMap(({ file, tests }) =>
    tests
      .flatMap(test => test.results ?? [])
      .map(({ duration }) => ({ path: `e2e/${file}`, seconds: duration / 1000 })),
  ),
  ...suites.flatMap(timesIn),
]

/**
 * Runs one step to completion, and reports its progress periodically. A failure is returned as an outcome rather than
 * thrown.
 *
 * @param {Step} step
 * @returns {Promise<Outcome>}
 */
export async function runStep(step, { progressEveryMs = 15_000 } = {}) {
  const begun = performance.now()
  const seconds = () => (performance.now() - begun) / 1000
  if (step.report) prepareReport(step.report.path)
  const progress = step.report?.progress
  let done = 0
  const ticker = setInterval(
    () =>
      say(`… ${step.name}, ${seconds().toFixed(0)} s${progress ? `: ${done} ${progress.unit} done` : ''}`),
    progressEveryMs,
  )
  // Disable colours, because a step's output is shown indented or ends up in a log.
  const env = { ...process.env, NO_COLOR: '1', FORCE_COLOR: undefined, ...step.env }
  const onLine = line => progress?.line.test(line) && done++
  const { status, output } = await capture(process.execPath, step.args, { env, onLine })
  clearInterval(ticker)
  return { name: step.name, seconds: seconds(), output, ...count(step, status) }
}

/**
 * Runs steps in parallel, one per processor.
 *
 * @param {readonly Step[]} steps slowest first
 * @param {(outcome: Outcome) => void} onOutcome
 * @returns {Promise<Outcome[]>}
 */
export async function runSideBySide(steps, onOutcome) {
  const waiting = [...steps]
  const outcomes = []
  const worker = async () => {
    for (let step = waiting.shift(); step; step = waiting.shift()) {
      const outcome = await runStep(step)
      outcomes.push(outcome)
      onOutcome(outcome)
    }
  }
  await Promise.all(Array.from({ length: availableParallelism() }, worker))
  return outcomes
}

/** A step can fail without any test failing, for example by crashing. That counts as a failure too. */
function count(step, status) {
  if (!step.report) return { passed: status === 0 ? 1 : 0, failed: status === 0 ? 0 : 1, skipped: 0 }
  const counts = readReport(step.report)
  const nothingRan = counts.passed + counts.failed === 0 && !step.mayBeEmpty
  if (counts.failed === 0 && (status !== 0 || nothingRan)) return { ...counts, failed: 1 }
  return counts
}

function prepareReport(path) {
  mkdirSync(dirname(path), { recursive: true })
  rmSync(path, { force: true })
}

function readReport({ path, read }) {
  try {
    return read(JSON.parse(readFileSync(path, 'utf8')))
  } catch {
    // A step that exited before writing its report has failed, as its exit status also shows.
    return { passed: 0, failed: 1, skipped: 0 }
  }
}

/** @param {Outcome} outcome */
export function describe({ name, seconds, passed, failed, skipped, output }) {
  const counts = `${passed} passed, ${failed} failed, ${skipped} skipped`
  const line = `${failed > 0 ? '✗' : '✓'} ${name} (${counts}, ${seconds.toFixed(1)} s)`
  return failed > 0 ? `${line}\n${indent(withoutPassed(output))}` : line
}

/** Output from a thousand passing tests would bury the one that failed. */
const withoutPassed = output => output.replaceAll(/^ *✓ .*\n/gm, '')

const indent = text => text.trimEnd().replaceAll(/^/gm, '    ')

/** @param {readonly Counts[]} outcomes */
export function total(outcomes) {
  const sum = name => outcomes.reduce((result, outcome) => result + outcome[name], 0)
  return { passed: sum('passed'), failed: sum('failed'), skipped: sum('skipped') }
}
