import type { ChildProcess } from 'node:child_process'
import { once } from 'node:events'
import { platform } from '../os'
import { stopSignals } from '../os/signals'

export interface ProcessExit {
  /** The exit status, or 1 after a signal. */
  status: number
  signal: NodeJS.Signals | null
  /** Whether the program was asked to stop. */
  wasStopped: boolean
}

/**
 * Waits for a program that runs in place of this process, forwarding our signals to it.
 * @throws if it cannot be started
 */
export async function handOver(child: ChildProcess): Promise<ProcessExit> {
  let wasStopped = false
  function passOn(signal: NodeJS.Signals): void {
    wasStopped = true
    // A console sends Ctrl+C directly to the child. Windows also notifies the child when the console closes; that event
    // cannot be forwarded.
    const reachesChild =
      signal === 'SIGINT' ? process.stdin.isTTY : signal === 'SIGHUP' && platform.name === 'windows'
    if (!reachesChild) child.kill(signal)
  }
  for (const signal of stopSignals) process.on(signal, passOn)
  try {
    const [status, signal] = await once(child, 'exit')
    wasStopped ||= [...stopSignals, 'SIGKILL'].includes(signal)
    return { status: status ?? 1, signal, wasStopped }
  } finally {
    for (const signal of stopSignals) process.off(signal, passOn)
  }
}
