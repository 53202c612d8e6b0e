import { setTimeout as delay } from 'node:timers/promises'
import { platform } from '.'

/** Identifies a process uniquely. Pids are reused, but the combination of pid and start time is not. */
export interface ProcessIdentity {
  pid: number
  /** An opaque string that is meaningful only on this computer. */
  startedAt: string
}

/** @returns the process that currently has this pid, or undefined if the system reports none */
export async function identify(pid: number): Promise<ProcessIdentity | undefined> {
  const found = await platform.processes.find(pid)
  return typeof found === 'string' ? undefined : { pid, ...found }
}

/** @throws if the system does not answer */
export async function identifySelf(): Promise<ProcessIdentity> {
  const self = await identify(process.pid)
  if (!self) throw new Error('the system does not say which processes are running')
  return self
}

/**
 * Whether the process has definitely exited, so that its resources can be taken over or removed. Without a start time,
 * any process with that pid is treated as the same one.
 */
export async function hasEnded({ pid, startedAt }: { pid: number; startedAt?: string }): Promise<boolean> {
  const found = await platform.processes.find(pid)
  if (typeof found === 'string') return found === 'ended'
  return startedAt !== undefined && found.startedAt !== startedAt
}

/** A killed process may take a moment to exit, and one blocked on a failed disk never does. */
const goneWithinMs = 10_000

/**
 * Kills any of these processes that are still running, and resolves when all have exited.
 * @throws if a process does not exit, or its state cannot be determined
 */
export async function endProcesses(identities: readonly ProcessIdentity[]): Promise<void> {
  await Promise.all(identities.map(endProcess))
}

async function endProcess(identity: ProcessIdentity): Promise<void> {
  const deadline = performance.now() + goneWithinMs
  // The process is not our child, so we have to poll until it exits.
  while (!(await hasEnded(identity))) {
    if (performance.now() > deadline) throw new Error(`Process ${identity.pid} does not end.`)
    if ((await identify(identity.pid))?.startedAt === identity.startedAt) kill(identity.pid, 'SIGKILL')
    await delay(10)
  }
}

/** Sends a signal. @returns false if there is no such process. */
export function kill(pid: number, signal: NodeJS.Signals): boolean {
  try {
    return process.kill(pid, signal)
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === 'ESRCH') return false
    throw error
  }
}
