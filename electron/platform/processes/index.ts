import { type ChildProcess, spawn } from 'node:child_process'
import { createInterface } from 'node:readline'
import type { Log } from '../logging/log'
import { childCommand } from './child-command'

/** A separate, low-priority process for work that must not slow down selling. */
export interface OwnProcess<To> {
  readonly pid: number | undefined
  send(message: To): void
  /** Asks the process to exit, and kills it after a few seconds. */
  end(): Promise<void>
}

/** How long the process is given to exit before it is killed. */
const politeMs = 3_000

/**
 * Starts one of the application's own scripts, which responds using `workFor` (within.ts).
 * @param script the script's name, which is also its file name in the folder `source`
 * @param onEnd called once with how the process exited, unless `end` was called
 */
export function startProcess<To, From>(options: {
  script: string
  source: string
  log: Log
  onMessage(message: From): void
  onEnd(how: string): void
}): OwnProcess<To> {
  const { script, source, log, onMessage, onEnd } = options
  let isOver = false
  const over = (how: string) => {
    if (!isOver) onEnd(how)
    isOver = true
  }
  const child: ChildProcess = spawn(process.execPath, childCommand(script, source), {
    stdio: ['ignore', 'ignore', 'pipe', 'ipc'],
    env: { ...process.env, ELECTRON_RUN_AS_NODE: '1' },
    windowsHide: true,
  })
  if (child.stderr)
    createInterface({ input: child.stderr }).on('line', line => log.info({ 'error.message': line }, script))
  child.on('message', message => onMessage(message as From))
  // Sending to a process that failed to start emits a second error.
  child.on('error', error => over(`cannot be started: ${error.message}`))
  child.once('exit', (code, signal) => over(`ended by itself (${signal ?? code})`))
  return {
    pid: child.pid,
    send: message => void child.send(message as object),
    async end() {
      if (isOver) return
      isOver = true
      const gone = new Promise(resolve => child.once('exit', resolve))
      child.disconnect()
      const late = setTimeout(() => child.kill('SIGKILL'), politeMs)
      await gone
      clearTimeout(late)
    },
  }
}
