import { existsSync, mkdirSync, readFileSync, statSync, writeFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { capture } from './child.mjs'
import { canAskCondaForge, condaElectron, fetchCondaElectron } from './conda-electron.mjs'
import { alone } from './lock.mjs'
import { inProject, say } from './project.mjs'

const electronFolder = inProject('node_modules', 'electron')
const refusalFile = inProject('node_modules', '.cache', 'ticketcd', 'electron-not-to-be-had.json')
const refusalHoldsMs = 24 * 60 * 60 * 1000
const publishedAt = 'https://github.com/electron/electron/releases/download/'

/**
 * An Electron runtime on this computer.
 *
 * @typedef {object} Runtime
 * @property {string} command its executable
 * @property {string[]} args the switches that it needs on this computer
 * @property {boolean} isFromCondaForge whether it is conda-forge's build, which is older than the one we ship
 */

export const hasDisplay = () =>
  process.platform !== 'linux' || Boolean(process.env.DISPLAY || process.env.WAYLAND_DISPLAY)

/**
 * Finds Electron, and fetches its runtime if necessary. Never imports the `electron` package, because loading it would
 * trigger a download.
 *
 * @returns {Promise<Runtime | string>} the runtime or, if none can start, one line with the reason and the remedy
 */
export async function obtainElectron() {
  const overriding = process.env.ELECTRON_OVERRIDE_DIST_PATH
  if (overriding && !ownCommand())
    return `There is no Electron in ${overriding}. For the desktop window, correct or unset ELECTRON_OVERRIDE_DIST_PATH.`
  const problem = ownCommand() ? undefined : await alone('download', fetchRuntime)
  const command = ownCommand() ?? condaCommand()
  if (command === undefined)
    return `Electron could not be downloaded (${problem}). For the desktop window, ${downloadRemedy}.`
  const runtime = runtimeAt(command)
  if (runtime?.isFromCondaForge)
    say(
      `Electron could not be downloaded (${problem}), so the window uses the older Electron ${condaElectron.version} from conda-forge. For the current one, ${downloadRemedy}.`,
    )
  return (
    runtime ??
    `This system restricts Chromium's sandbox, as Ubuntu 24.04 does. For the desktop window, ${sandboxRemedy(command)}`
  )
}

const downloadRemedy =
  'set ELECTRON_MIRROR to a mirror or ELECTRON_OVERRIDE_DIST_PATH to a folder containing Electron, or wait a day for the next attempt'

/** The closing part of the sandbox error message, with a command to copy. */
export function sandboxRemedy(command) {
  const helper = `'${sandboxHelperOf(command).replaceAll("'", "'\\''")}'`
  return `run this once: sudo chown root ${helper} && sudo chmod 4755 ${helper}`
}

const sandboxHelperOf = command => join(dirname(command), 'chrome-sandbox')

/** @returns {Runtime | undefined} the runtime, if one is already installed and can start */
export function installedElectron() {
  const command = ownCommand() ?? condaCommand()
  return command && runtimeAt(command)
}

function runtimeAt(command) {
  const sandbox = sandboxArguments(command)
  const isFromCondaForge = command === condaCommand()
  // The conda-forge package has no working graphics libraries.
  const graphics = isFromCondaForge ? ['--disable-gpu'] : []
  return sandbox && { command, args: [...sandbox, ...graphics], isFromCondaForge }
}

/** The executable of the runtime specified in package.json, or of the user's override. */
function ownCommand() {
  const name = readIfThere(join(electronFolder, 'path.txt'))
  const overriding = process.env.ELECTRON_OVERRIDE_DIST_PATH
  const command = overriding
    ? join(overriding, name ?? programName())
    : name && join(electronFolder, 'dist', name)
  return command && existsSync(command) ? command : undefined
}

function condaCommand() {
  const command = join(condaElectron.folder, 'electron')
  return !process.env.ELECTRON_OVERRIDE_DIST_PATH && existsSync(command) ? command : undefined
}

/** The name that Electron's own install.js writes to `path.txt`. */
function programName() {
  if (process.platform === 'darwin') return 'Electron.app/Contents/MacOS/Electron'
  return process.platform === 'win32' ? 'electron.exe' : 'electron'
}

/** Tries Electron's own download, then conda-forge. @returns the problems, if any */
async function fetchRuntime() {
  if (ownCommand()) return undefined
  const attempt = {
    version: JSON.parse(readFileSync(join(electronFolder, 'package.json'), 'utf8')).version,
    source: process.env.ELECTRON_MIRROR || publishedAt,
  }
  const known = recentProblemOf(attempt)
  if (known !== undefined) return known
  say(`Fetching Electron ${attempt.version}.`)
  const problem = (await unreachable(attempt.source)) ?? (await runInstaller())
  if (problem === undefined) return undefined
  const problems = [problem, ...(await askCondaForge())].join('; ')
  mkdirSync(dirname(refusalFile), { recursive: true })
  writeFileSync(refusalFile, JSON.stringify({ ...attempt, problem: problems, at: Date.now() }))
  return problems
}

/** @returns the problems with conda-forge, if any */
async function askCondaForge() {
  if (condaCommand() || !canAskCondaForge()) return []
  say('Fetching an older Electron from conda-forge instead.')
  return fetchCondaElectron().then(
    () => [],
    error => [`conda-forge: ${error.message}`],
  )
}

/** The error from the same download, if it failed within the last day. In that case the download is not retried on this start. */
function recentProblemOf(attempt) {
  const refusal = JSON.parse(readIfThere(refusalFile) ?? 'null')
  if (refusal?.version !== attempt.version || refusal.source !== attempt.source) return undefined
  return Math.abs(Date.now() - refusal.at) < refusalHoldsMs ? refusal.problem : undefined
}

/** Checks quickly whether the server answers, because the installer takes minutes to time out. */
async function unreachable(address) {
  // With a proxy, this check would be meaningless, because only the installer uses the proxy.
  if (process.env.ELECTRON_GET_USE_PROXY) return undefined
  try {
    await fetch(address, { method: 'HEAD', signal: AbortSignal.timeout(5_000) })
    return undefined
  } catch (error) {
    return `${new URL(address).host} cannot be reached: ${error.cause?.code ?? error.name}`
  }
}

async function runInstaller() {
  const { status, output } = await capture(process.execPath, [join(electronFolder, 'install.js')])
  if (status === 0) return undefined
  return output.trim().split('\n')[0] || 'its installer failed'
}

/** @returns the sandbox flags that Electron needs, or undefined if Chromium's sandbox would refuse to start */
function sandboxArguments(command) {
  if (process.platform !== 'linux') return []
  if (process.getuid() === 0) return ['--no-sandbox']
  const restricted =
    readIfThere('/proc/sys/kernel/unprivileged_userns_clone')?.trim() === '0' ||
    readIfThere('/proc/sys/kernel/apparmor_restrict_unprivileged_userns')?.trim() === '1'
  return restricted && !hasRootHelper(sandboxHelperOf(command)) ? undefined : []
}

/** Whether the helper is owned by root and setuid, which npm cannot arrange. */
function hasRootHelper(path) {
  if (!existsSync(path)) return false
  const { uid, mode } = statSync(path)
  return uid === 0 && (mode & 0o4000) !== 0
}

function readIfThere(path) {
  return existsSync(path) ? readFileSync(path, 'utf8') : undefined
}
