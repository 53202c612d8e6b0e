import { pathToFileURL } from 'node:url'
import { ensureBuilt } from './build.mjs'
import { handOver } from './child.mjs'
import { ensurePackages } from './install.mjs'
import { isRunning } from './lock.mjs'
import { inProject, runScript, say, toldVersion } from './project.mjs'
import { findElectron } from './runtime.mjs'

/** The exit status of a program that lacks a shared library. */
const cannotBeLoaded = 127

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

await runScript(async () => {
  if (toldVersion()) return
  if (process.env.npm_lifecycle_event) endWithParent()
  await ensurePackages()
  await ensureBuilt()
  const args = process.argv.slice(2)
  const needsNoWindow = ['--headless', '--help'].some(flag => args.includes(flag))
  const electron = needsNoWindow ? undefined : await findElectron()
  if (electron) {
    const status = await handOver(electron.command, [
      ...electron.args,
      inProject('out/main/main.js'),
      ...args,
    ])
    if (status !== cannotBeLoaded) {
      process.exitCode = status
      return
    }
    say('Electron cannot be loaded on this system, so the application opens in a browser window instead.')
  }
  // Run the host in this process, so that it has the signals, the exit status and stdout directly.
  await import(pathToFileURL(inProject('out/main/host.js')).href)
})
