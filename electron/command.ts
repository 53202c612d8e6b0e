#!/usr/bin/env node
/** The installed command. It runs a subcommand or the application, using the newest version installed for this user. */
import { spawn } from 'node:child_process'
import { delimiter, join } from 'node:path'
import { version } from '../package.json'
import { versionsDir } from './cluster/data-folder/locations'
import { commandIn, isPacked, preferOwnEtcd, programName, restartStatus } from './platform/installation'
import { ownDesktop, runDesktop } from './platform/installation/desktop'
import { handOver } from './platform/installation/hand-over'
import { newerInstalled } from './platform/installation/versions'
import { platform } from './platform/os'

const args = process.argv.slice(2)

async function runHere(): Promise<number> {
  const isSubcommand = args[0] !== undefined && !args[0].startsWith('-')
  if (isSubcommand) return (await import('./hosts/cli/in-process')).runInProcess(args)
  const desktop = ownDesktop()
  if (desktop !== undefined && (await wantsDesktop())) {
    const outcome = await runDesktop(desktop, args)
    if (typeof outcome === 'number') return outcome
    const { sayBrowserOpens } = await import('./hosts/browser/say')
    sayBrowserOpens(outcome)
  }
  return (await import('./hosts/browser/run')).runHost(args)
}

/** The browser host handles every launch that needs no window, specifies a port, or has a usage error to report. */
async function wantsDesktop(): Promise<boolean> {
  const { answerTo, parseFlags } = await import('./hosts/launch/flags')
  if (
    !platform.session.hasDisplay() ||
    answerTo(args) !== undefined ||
    args.some(arg => /^--port(=|$)/.test(arg))
  )
    return false
  try {
    return !parseFlags(args).headless
  } catch {
    return false
  }
}

async function handOverTo(node: string, script: string): Promise<number> {
  const env = { ...process.env, TICKETCD_HANDED_OVER: version }
  return (await handOver(spawn(node, [script, ...args], { stdio: 'inherit', env, windowsHide: true }))).status
}

async function runUpdate(folder: string): Promise<number> {
  const [node, script] = commandIn(folder)
  try {
    return await handOverTo(node, script)
  } catch {
    process.stderr.write(
      `The update in ${folder} failed to start. Delete that folder to return to the previous version.\n`,
    )
    return 1
  }
}

/** Without a home folder there are no updates. */
const findUpdate = () =>
  Promise.resolve()
    .then(() => newerInstalled(versionsDir(), version))
    .catch(() => undefined)

async function runNewest(): Promise<number> {
  for (;;) {
    const update = await findUpdate()
    const status = await (update === undefined ? runHere() : runUpdate(update))
    if (status !== restartStatus) return status
  }
}

function run(): Promise<number> {
  const { TICKETCD_HANDED_OVER: handedOverBy, PATH = '' } = process.env
  // In 0.11.0 and earlier, the installed command passes "1", runs an update with the update's Node, and puts its own Node
  // first on the PATH.
  if (handedOverBy === '1' && platform.locations.keepsProgramPath)
    return handOverTo(join(PATH.split(delimiter)[0] ?? '', 'node.exe'), import.meta.filename)
  preferOwnEtcd(import.meta.dirname)
  return isPacked() && !handedOverBy ? runNewest() : runHere()
}

process.env.TICKETCD_COMMAND ??= programName
const status = await run()
process.stdout.write('', () => process.exit(status))
