import { pathToFileURL } from 'node:url'
import { ensureBuilt } from './build.mjs'
import { ensurePackages } from './install.mjs'
import { isRunning } from './lock.mjs'
import { inProject, root, runScript, say, toldVersion } from './project.mjs'
import { hasDisplay, obtainElectron, sandboxRemedy } from './runtime.mjs'

const built = name => import(pathToFileURL(inProject('out', 'main', name)).href)

/**
 * npm runs this script in a shell that does not forward signals, so the shell's exit is the only sign that npm was
 * stopped. When the shell exits, the application sends itself SIGTERM.
 */
function endWithParent() {
  const parent = process.ppid
  const timer = setInterval(() => {
    if (process.ppid === parent && isRunning(parent)) return
    clearInterval(timer)
    process.kill(process.pid, 'SIGTERM')
  }, 250)
  timer.unref()
}

/**
 * @returns {Promise<number | string>} the application's exit status, or a message that says why Electron cannot run and
 * how to fix it
 */
async function runInElectron(args) {
  const electron = await obtainElectron()
  if (typeof electron === 'string') return electron
  const { runDesktop } = await built('run-desktop.js')
  // Given the project's folder, Electron takes the application's name and version from package.json.
  return runDesktop(electron.command, [...electron.args, root, ...args], sandboxRemedy(electron.command))
}

await runScript(async () => {
  if (toldVersion()) return
  if (process.env.npm_lifecycle_event) endWithParent()
  await ensurePackages()
  await ensureBuilt()
  const args = process.argv.slice(2)
  const needsNoWindow = ['--headless', '--help'].some(flag => args.includes(flag))
  if (!needsNoWindow && hasDisplay()) {
    const outcome = await runInElectron(args)
    if (typeof outcome === 'number') {
      process.exitCode = outcome
      return
    }
    say(`The application opens in a browser. ${outcome}`)
  }
  // Run the host in this process, so that it handles signals, the exit status and stdout directly.
  await built('host.js')
})
