import type { ChildProcess } from 'node:child_process'
import { once } from 'node:events'
import { platform } from '../os'
import { stopSignals } from '../os/signals'

export interface ProcessExit {
  /** The exit status, or 1 after a signal. */
  status: number
  signal: NodeJS.Signals | null
  /** Somebody told the program to stop. */
  wasStopped: boolean
}

/**
 * Waits for a program that runs in this process's place, and passes our signals on to it meanwhile.
 * @throws when it cannot be started
 */
export async function handOver(child: ChildProcess): Promise<ProcessExit> {
  let wasStopped = false
  function passOn(signal: NodeJS.Signals): void {
    wasStopped = true
    // A terminal sends its Ctrl+C to the child itself. Windows also tells it that the console closes, which no program can.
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
