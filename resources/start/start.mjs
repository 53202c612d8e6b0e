import { pathToFileURL } from 'node:url'
import { ensureBuilt } from './build.mjs'
import { handOver } from './child.mjs'
import { ensurePackages } from './install.mjs'
import { isRunning } from './lock.mjs'
import { inProject, root, runScript, say, toldVersion } from './project.mjs'
import { hasDisplay, obtainElectron } from './runtime.mjs'

/** `noWindowStatus` of electron/installation/index.ts. */
const noWindowStatus = 69
/** The statuses of a program that somebody ended: with SIGHUP, SIGINT, SIGKILL or SIGTERM. */
const stoppedStatuses = [129, 130, 137, 143]
const withoutGraphics = '--disable-gpu'

/**
 * npm runs this script in a shell that does not forward signals, so the shell's exit is the only sign that npm was
 * stopped. The application then sends itself SIGTERM.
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

/** @returns {Promise<number | string>} the application's exit status, or why it cannot run in Electron */
async function runInElectron(args) {
  const electron = await obtainElectron()
  if (typeof electron === 'string') return electron
  // Given the project's folder, Electron takes the application's name and version from package.json.
  const line = [...electron.args, root, ...args]
  const outcome = await tryElectron(electron.command, line)
  if (typeof outcome === 'number' || line.includes(withoutGraphics)) return outcome
  say(`${outcome}. Trying again without the graphics card.`)
  return tryElectron(electron.command, [withoutGraphics, ...line])
}

/** The application sends a message once it is up (electron/desktop/starter.ts). An end without one is a failed start. */
async function tryElectron(command, args) {
  // The terminals of some editors set this variable, which would turn Electron into a plain Node.
  const { ELECTRON_RUN_AS_NODE: _, ...env } = process.env
  let wasUp = false
  const status = await handOver(
    command,
    args,
    { env, stdio: ['inherit', 'inherit', 'inherit', 'ipc'] },
    () => {
      wasUp = true
    },
  )
  const hasFailed = status === noWindowStatus || !(wasUp || status === 0 || stoppedStatuses.includes(status))
  return hasFailed ? `Electron can draw no window here (status ${status})` : status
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
    say(`${outcome}, so the application opens in a browser window instead.`)
  }
  // Run the host in this process, so that it has the signals, the exit status and stdout directly.
  await import(pathToFileURL(inProject('out/main/host.js')).href)
})
