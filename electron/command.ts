#!/usr/bin/env node
/** The installed command. It runs a subcommand or the application, in the newest version that this user has. */
import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { delimiter, dirname } from 'node:path'
import { version } from '../package.json'
import { versionsDir } from './data-folder/locations'
import { commandIn, isPacked, programName, restartStatus } from './installation'
import { newerInstalled } from './installation/versions'

const args = process.argv.slice(2)

async function runHere(): Promise<number> {
  const isSubcommand = args[0] !== undefined && !args[0].startsWith('-')
  if (isSubcommand) return (await import('./cli/in-process')).runInProcess(args)
  return (await import('./browser-host/run')).runHost(args)
}

/** Runs the package in `folder` with our terminal and our signals. */
async function handOver(folder: string): Promise<number> {
  const [node, script] = commandIn(folder)
  const env = { ...process.env, TICKETCD_HANDED_OVER: '1' }
  const child = spawn(node, [script, ...args], { stdio: 'inherit', env })
  for (const signal of ['SIGTERM', 'SIGHUP'] as const) process.on(signal, () => child.kill(signal))
  // A terminal sends its Ctrl+C to the child itself.
  process.on('SIGINT', () => process.stdin.isTTY || child.kill('SIGINT'))
  try {
    const [status] = await once(child, 'exit')
    return status ?? 1
  } catch {
    process.stderr.write(`The update in ${folder} does not start. Delete that folder to go back.\n`)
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
    const status = await (update === undefined ? runHere() : handOver(update))
    if (status !== restartStatus) return status
  }
}

process.env.TICKETCD_COMMAND ??= programName
// The package's own etcd lies beside its Node.
if (isPacked())
  process.env.PATH = [dirname(process.execPath), process.env.PATH].filter(Boolean).join(delimiter)
const status = await (isPacked() && !process.env.TICKETCD_HANDED_OVER ? runNewest() : runHere())
process.stdout.write('', () => process.exit(status))
