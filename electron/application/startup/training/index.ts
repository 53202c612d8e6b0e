import { join } from 'node:path'
import { messageIn } from '#shared/languages/coded'
import { endLeftovers } from '../../../cluster/etcd/local/leftovers'
import type { Log } from '../../../platform/logging/log'
import { rm } from '../../../platform/os/file-system'
import type { Practice, Training } from '../../router'
import type { AppOptions } from '../options'
import type { OpenPractice } from './start-practice'

/** How long a training session survives with no window. Long enough for a reload or a dropped connection. */
const unattendedMs = 60_000

/** Training mode runs at most one copy of the venue. The copy starts on first use and is deleted when its last window closes. */
export function createTraining(options: AppOptions): Training & { close(): Promise<void> } {
  const { log } = options
  const folder = join(options.dataDir, 'training')
  const closing = new AbortController()
  let practice: OpenPractice | undefined
  /** The username for each connected window. */
  const windows = new Map<AbortSignal, string>()
  /** Users whose window is still connecting or is reloading. */
  const awaited = new Set<string>()
  let timer: NodeJS.Timeout | undefined
  let last: Promise<unknown> = Promise.resolve()

  const inTurn = <T>(work: () => Promise<T>): Promise<T> => {
    const done = last.then(work)
    last = done.catch(() => {})
    return done
  }
  const discard = async () => {
    const ended = practice
    practice = undefined
    awaited.clear()
    try {
      await ended?.close()
      await removeTraining(folder, log)
    } catch (err) {
      log.warn({ 'event.action': 'training-not-removed', err }, 'could not delete the training data')
    }
  }
  const discardIfUnused = () =>
    inTurn(async () => {
      if (windows.size + awaited.size === 0) await discard()
    })
  const waitFor = (username: string) => {
    awaited.add(username)
    clearTimeout(timer)
    timer = setTimeout(() => {
      awaited.clear()
      void discardIfUnused()
    }, unattendedMs).unref()
  }
  // A crash may have left a copy behind.
  void inTurn(discard)

  return {
    prepare: (real, username) =>
      inTurn(async () => {
        try {
          const { startPractice } = await import('./start-practice')
          practice ??= await startPractice(real, { ...options, dataDir: folder }, closing.signal)
          if (!practice) return { is: 'nothing-on-sale' }
          waitFor(username)
          await practice.admit(username)
          return { is: 'ready', trainingId: practice.id }
        } catch (err) {
          log.error({ 'event.action': 'training-not-started', err }, 'training mode failed to start')
          if (!practice) await discard()
          return { is: 'not-started', why: messageIn(err) }
        }
      }),
    join(trainingId, username, closed): Practice | undefined {
      if (practice?.id !== trainingId) return undefined
      awaited.delete(username)
      windows.set(closed, username)
      closed.addEventListener('abort', () => windows.delete(closed) && waitFor(username))
      return practice
    },
    leave(closed) {
      if (windows.delete(closed)) void discardIfUnused()
    },
    close() {
      closing.abort()
      clearTimeout(timer)
      return inTurn(discard)
    },
  }
}

/** Deletes a training folder, first stopping any etcd node that a crash left running on it. */
async function removeTraining(folder: string, log: Log): Promise<void> {
  await endLeftovers(join(folder, 'etcd', 'processes.json'), log)
  await rm(folder, { recursive: true, force: true, maxRetries: 3 })
}
