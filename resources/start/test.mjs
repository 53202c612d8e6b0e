/** Installs the dependencies of a test tier, and runs it. The last line on stdout is `N passed, N failed, N skipped`. */
import { ensureBuilt } from './build.mjs'
import { capabilities, secondsByCapability } from './capabilities.mjs'
import { capture } from './child.mjs'
import { ensureChromium, ensureDesktopPrograms, ensureHeadlessShell } from './chromium.mjs'
import { startVirtualDisplay } from './display.mjs'
import { ensurePackages } from './install.mjs'
import { inProject, runScript, StartFailure, say } from './project.mjs'
import { hasDisplay, obtainElectron } from './runtime.mjs'
import { ensureServers } from './servers.mjs'
import { describe, runStep, total } from './steps.mjs'
import { tierOf, tiers } from './tiers.mjs'

const outcomes = []

await runScript(async () => {
  const tier = chosenTier(...process.argv.slice(2))
  Object.assign(process.env, tier.env, { TICKETCD_TEST_SCRIPTS: inProject('out', 'main') })
  // npm and apt each use just one processor and the network, so they can run in parallel.
  const programs = attempt('programs', () => ensurePrograms(tier))
  if (await attempt('packages', ensurePackages)) {
    // Run the downloads while the build is in progress.
    const built = attempt('build', ensureBuilt)
    await attempt('etcd', obtainEtcd)
    await programs
    const display = await startVirtualDisplay()
    Object.assign(process.env, display?.env)
    const projects = await findProjects(tier)
    await built
    // A failed stage does not stop the later ones.
    for (const lanes of tier.stages(projects)) await Promise.all(lanes.map(runInTurn))
    display?.stop()
    if (!outcomes.some(({ times }) => times?.length)) {
      const output = 'No tests ran. Some capabilities only have long tests; run those with npm run test:long.'
      note({ name: 'tests', seconds: 0, output, passed: 0, failed: 1, skipped: 0 })
    }
  }
  await programs
  console.log(secondsByCapability(outcomes.flatMap(({ times = [] }) => times)))
  const { passed, failed, skipped } = total(outcomes)
  console.log(`${passed} passed, ${failed} failed, ${skipped} skipped`)
  if (failed > 0) process.exitCode = 1
})

function chosenTier(name, capability, ...rest) {
  if (capability === undefined) return tiers[name]
  if (name === 'quick' && rest.length === 0 && capabilities.includes(capability)) return tierOf(capability)
  throw new StartFailure(
    `Only npm test takes an argument, which must be one of these: ${capabilities.join(', ')}.`,
  )
}

function note(outcome) {
  outcomes.push(outcome)
  console.log(describe(outcome))
}

async function runInTurn(steps) {
  for (const step of steps) note(await runStep(step))
}

/** Runs a setup action, and counts its success or failure as one test. @returns whether it succeeded */
async function attempt(name, action) {
  const begun = performance.now()
  const problem = await action().then(
    () => undefined,
    error => error,
  )
  const seconds = (performance.now() - begun) / 1000
  const output = problem ? String(problem.stack ?? problem) : ''
  note({ name, seconds, output, passed: problem ? 0 : 1, failed: problem ? 1 : 0, skipped: 0 })
  return !problem
}

/** Finds or installs the programs that the tests start. */
async function ensurePrograms({ needsServers, needsBrowser }) {
  await ensureDesktopPrograms()
  if (needsServers) await ensureServers()
  if (needsBrowser) await ensureBrowser()
}

/** Finds or installs a browser, and passes its path to the tests. */
async function ensureBrowser() {
  const chromium = await ensureChromium()
  const browser = (await ensureHeadlessShell()) ?? chromium
  if (browser) process.env.TICKETCD_BROWSER = browser
}

/** Obtains etcd once and passes its path on, so that the test workers need not each obtain it. */
async function obtainEtcd() {
  const script = inProject('electron/tools/testing/obtain-etcd.ts')
  const { status, stdout, output } = await capture(process.execPath, ['--import', 'tsx', script])
  if (status !== 0) throw new Error(output.trim())
  process.env.ETCD_BIN = stdout.trim()
}

/** The projects in playwright.config.ts that can run here. In CI, a project that cannot run counts as a failure. */
async function findProjects({ needsBrowser }) {
  const withoutDesktop = await whyNoElectron()
  if (!needsBrowser) {
    if (!withoutDesktop) return ['desktop']
    await ensureBrowser()
  }
  const hasBrowser = Boolean(process.env.TICKETCD_BROWSER)
  if (withoutDesktop) miss('specs in Electron', `The specs run in the browser host. ${withoutDesktop}`)
  else say('The specs run in Electron, and a few in the browser host.')
  if (!hasBrowser)
    miss(
      'specs in a browser',
      'Chromium was not found, so the browser host and the gallery will not be tested.',
    )
  return [...(withoutDesktop ? [] : ['desktop']), ...(hasBrowser ? ['browser-host', 'gallery'] : [])]
}

async function whyNoElectron() {
  if (!hasDisplay()) return 'There is no display for Electron. To test the desktop window, install Xvfb.'
  const electron = await obtainElectron()
  if (typeof electron === 'string') return electron
  const { status, output } = await capture(electron.command, [...electron.args, '--version'])
  return status === 0 ? undefined : `Electron cannot be loaded: ${output.trim().split('\n')[0]}`
}

function miss(name, sentence) {
  const failed = process.env.CI ? 1 : 0
  if (!failed) say(sentence)
  note({ name, seconds: 0, output: sentence, passed: 0, failed, skipped: 1 - failed })
}
