import { type ChildProcess, spawn } from 'node:child_process'
import { createInterface } from 'node:readline'
import type { Log } from '../../../platform/logging/log'
import { platform } from '../../../platform/os'
import { childCommand } from '../../../platform/processes/child-command'
import type { NodeEvent, SupervisorOrder } from './supervisor-protocol'

/** The application's handle on the supervisor process. */
export interface Supervisor {
  /** The supervisor starts sending events after the first order. */
  order(order: SupervisorOrder): void
  /** Stops the nodes and then the supervisor. */
  end(): Promise<void>
  /** Resolves when the process exits, for any reason. */
  readonly gone: Promise<void>
}

/** Starts the supervisor, which waits for its plan. */
export function spawnSupervisor(log: Log, onEvent: (event: NodeEvent) => void): Supervisor {
  const child = spawn(process.execPath, childCommand('supervisor', import.meta.dirname), {
    stdio: ['pipe', 'pipe', 'pipe'],
    env: { ...process.env, ELECTRON_RUN_AS_NODE: '1' },
    // Ctrl+C in a console must not stop the nodes before the application has closed.
    detached: platform.processes.detachesFromConsole,
    windowsHide: true,
  })
  child.stdin.on('error', error =>
    log.warn({ 'error.message': error.message }, 'the supervisor is not listening'),
  )
  createInterface({ input: child.stdout }).on('line', line => onEvent(JSON.parse(line)))
  createInterface({ input: child.stderr }).on('line', line =>
    log.warn({ 'error.message': line }, 'supervisor'),
  )
  const gone = goneOf(child, log)
  return {
    order: order => void child.stdin.write(`${JSON.stringify(order)}\n`),
    end: async () => {
      child.stdin.end()
      await gone
    },
    gone,
  }
}

function goneOf(child: ChildProcess, log: Log): Promise<void> {
  return new Promise(resolve => {
    child.once('close', () => resolve())
    child.once('error', error => {
      log.error({ 'error.message': error.message }, 'the supervisor cannot be started')
      resolve()
    })
  })
}
