import { setTimeout as delay } from 'node:timers/promises'
import { platform } from '.'

/** Identifies a process uniquely: pids are reused, but a pid with its start time is not. */
export interface ProcessIdentity {
  pid: number
  /** Opaque text that only this computer understands. */
  startedAt: string
}

/** @returns the process that has this pid now, or undefined if the system names none */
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
 * Whether the process has certainly ended, so that what it owned may be taken or removed. Without a start time, any
 * process with that pid counts as the same one.
 */
export async function hasEnded({ pid, startedAt }: { pid: number; startedAt?: string }): Promise<boolean> {
  const found = await platform.processes.find(pid)
  if (typeof found === 'string') return found === 'ended'
  return startedAt !== undefined && found.startedAt !== startedAt
}

/** A killed process may take a moment to go; one that hangs in a broken disk never does. */
const goneWithinMs = 10_000

/**
 * Kills those of these processes that still run, and resolves when all of them are gone.
 * @throws when one does not go, or the system does not say whether it has
 */
export async function endProcesses(identities: readonly ProcessIdentity[]): Promise<void> {
  await Promise.all(identities.map(endProcess))
}

async function endProcess(identity: ProcessIdentity): Promise<void> {
  const deadline = performance.now() + goneWithinMs
  // The process is not our child, so we have to poll for its end.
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
