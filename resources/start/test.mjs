/** Runs everything for continuous integration. The last line on stdout is `N passed, N failed, N skipped`. */
import { availableParallelism } from 'node:os'
import { ensureBuilt } from './build.mjs'
import { sourceChecks, unitTests } from './check-steps.mjs'
import { capture } from './child.mjs'
import { ensureChromium, ensureHeadlessShell, ensurePdfReader, ensureVirtualDisplay } from './chromium.mjs'
import { ensurePackages } from './install.mjs'
import { ensureMailServers } from './mail-servers.mjs'
import { inProject, runScript, say } from './project.mjs'
import { installedElectron } from './runtime.mjs'
import { describe, playwrightReport, runStep, runWhenIdle, total, vitestReport } from './steps.mjs'

await runScript(async () => {
  const outcomes = []
  const note = outcome => {
    outcomes.push(outcome)
    console.log(describe(outcome))
  }
  const env = {}
  // npm and apt each use one processor and the network, so they install side by side.
  const programs = attempt('browser and other programs', () => ensurePrograms(env))
  const packages = await attempt('packages', ensurePackages)
  note(packages)
  if (packages.failed === 0) {
    note(await attempt('etcd', async () => (env.ETCD_BIN = await obtainEtcd())))
    note(await attempt('build', ensureBuilt))
  }
  note(await programs)
  if (packages.failed === 0) await runEverything(env, note)
  const { passed, failed, skipped } = total(outcomes)
  console.log(`${passed} passed, ${failed} failed, ${skipped} skipped`)
  if (failed > 0) process.exitCode = 1
})

/** Finds or installs the programs that the tests start, and names the browser in `env`. */
async function ensurePrograms(env) {
  await ensurePdfReader()
  await ensureMailServers()
  env.TICKETCD_BROWSER = await need(ensureChromium, 'no Chromium')
  await ensureHeadlessShell()
}

/** Runs the stages in order. A failed stage does not stop the later ones. */
async function runEverything(env, note) {
  const launcher = []
  if (!installedElectron()) {
    say("Electron's runtime is not on this machine: its end-to-end tests are skipped.")
  } else if (lacksDisplay()) {
    const display = async () => launcher.push(await need(ensureVirtualDisplay, 'no Xvfb'), '--auto-servernum')
    note(await attempt('display for Electron', display))
  }
  note(await runStep({ ...unitTests, args: [...unitTests.args, `--maxWorkers=${availableParallelism()}`] }))
  const withScripts = { ...env, TICKETCD_TEST_SCRIPTS: inProject('out', 'main') }
  // The tests with etcd often wait, and the checks of the sources use that time.
  await Promise.all([
    runStep(vitestStep('tests with etcd', 'etcd', withScripts)).then(note),
    runWhenIdle(sourceChecks, note),
  ])
  note(await runStep(vitestStep('sales under faults', 'campaign', env)))
  note(await runStep(vitestStep('tests of what was built', 'built', env)))
  const browser = (await ensureHeadlessShell()) ?? env.TICKETCD_BROWSER
  note(await runStep(endToEndTests({ ...env, TICKETCD_BROWSER: browser }, launcher)))
}

const lacksDisplay = () =>
  process.platform === 'linux' && !process.env.DISPLAY && !process.env.WAYLAND_DISPLAY

/** Runs a setup action, and counts its success or failure as one test. */
async function attempt(name, action) {
  const begun = performance.now()
  const problem = await action().then(
    () => undefined,
    error => error,
  )
  const seconds = (performance.now() - begun) / 1000
  const output = problem ? String(problem.stack ?? problem) : ''
  return { name, seconds, output, passed: problem ? 0 : 1, failed: problem ? 1 : 0, skipped: 0 }
}

async function need(find, otherwise) {
  const found = await find()
  if (found === undefined) throw new Error(otherwise)
  return found
}

/** Obtains etcd once and returns its path, so that the test workers need not each do so. */
async function obtainEtcd() {
  const { status, stdout, output } = await capture(process.execPath, [
    ...['--import', 'tsx'],
    inProject('electron/testing/obtain-etcd.ts'),
  ])
  if (status !== 0) throw new Error(output.trim())
  return stdout.trim()
}

function vitestStep(name, project, env) {
  const report = vitestReport(project)
  const reporters = ['--reporter=default', '--reporter=json', `--outputFile.json=${report.path}`]
  return {
    name,
    args: [inProject('node_modules/vitest/vitest.mjs'), 'run', '--project', project, ...reporters],
    env,
    report,
  }
}

function endToEndTests(env, launcher) {
  const report = playwrightReport('e2e')
  return {
    name: 'end-to-end tests',
    launcher,
    args: [inProject('node_modules/@playwright/test/cli.js'), 'test', '--reporter=list,json', '--retries=1'],
    env: { ...env, PLAYWRIGHT_JSON_OUTPUT_FILE: report.path },
    report,
  }
}
