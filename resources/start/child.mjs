import { spawn } from 'node:child_process'
import { constants } from 'node:os'
import { createInterface } from 'node:readline'
import { root } from './project.mjs'

/**
 * Runs a command in the project's folder, and sends all its output to our stderr.
 *
 * @param {string} command
 * @param {readonly string[]} args
 * @param {import('node:child_process').SpawnOptions} [options]
 * @returns {Promise<number>} its exit status; 128 plus the signal number if a signal ended it; 127 if it could
 * not be started.
 */
export function run(command, args, options = {}) {
  const child = spawn(command, args, {
    cwd: root,
    stdio: ['ignore', process.stderr, process.stderr],
    ...options,
  })
  return statusOf(child)
}

/** Runs an installed package's program with the current Node binary. */
export function runNode(args, options) {
  return run(process.execPath, args, options)
}

/**
 * Runs a command and captures its output.
 *
 * @param {import('node:child_process').SpawnOptions & { onLine?: (line: string) => void }} [options] `onLine` receives
 * each line of stdout as it arrives
 * @returns {Promise<{ status: number, output: string, stdout: string }>} `output` is stdout and stderr interleaved.
 */
export async function capture(command, args, { onLine, ...options } = {}) {
  const child = spawn(command, args, { cwd: root, stdio: ['ignore', 'pipe', 'pipe'], ...options })
  if (onLine) createInterface({ input: child.stdout }).on('line', onLine)
  const stdout = []
  const output = []
  child.stdout.on('data', chunk => {
    stdout.push(chunk)
    output.push(chunk)
  })
  child.stderr.on('data', chunk => output.push(chunk))
  const status = await statusOf(child)
  return { status, output: Buffer.concat(output).toString(), stdout: Buffer.concat(stdout).toString() }
}

/** Runs a command in the foreground, sharing our terminal and forwarding our signals to it. */
export async function handOver(command, args, options = {}) {
  const child = spawn(command, args, { cwd: root, stdio: 'inherit', ...options })
  const forward = signal => {
    // A terminal already sends Ctrl-C directly to the child.
    if (signal !== 'SIGINT' || !process.stdin.isTTY) child.kill(signal)
  }
  const signals = ['SIGINT', 'SIGTERM', 'SIGHUP']
  for (const signal of signals) process.on(signal, forward)
  const status = await statusOf(child)
  for (const signal of signals) process.off(signal, forward)
  return status
}

function statusOf(child) {
  return new Promise(resolve => {
    child.once('error', () => resolve(127))
    child.once('close', (code, signal) => resolve(code ?? 128 + constants.signals[signal]))
  })
}
