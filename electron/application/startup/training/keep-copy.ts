import { join } from 'node:path'
import { endLeftovers } from '../../../cluster/etcd/local/leftovers'
import type { Log } from '../../../platform/logging/log'
import { rm } from '../../../platform/os/file-system'
import type { Practice } from '../../router'
import type { AppOptions } from '../options'

export interface OpenCopy extends Practice {
  readonly id: string
  close(): Promise<void>
}

/** How long a copy survives with no window. Long enough for a reload or a dropped connection. */
const unattendedMs = 60_000

/** Keeps at most one copy of the venue in the data folder's subfolder `name`, and deletes it when its last window closes. */
export function keepCopy<Copy extends OpenCopy>(options: AppOptions, name: string) {
  const { log } = options
  const folder = join(options.dataDir, name)
  const closing = new AbortController()
  let practice: Copy | undefined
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
      await removeCopy(folder, log)
    } catch (err) {
      log.warn({ 'event.action': 'training-not-removed', err }, `could not delete ${folder}`)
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
    inTurn,
    discard,
    waitFor,
    isInUse: () => windows.size > 0,
    /** Starts the copy unless it is running. Call it in turn. */
    async open<Started extends Copy | undefined>(
      start: (options: AppOptions, signal: AbortSignal) => Promise<Started>,
    ): Promise<Copy | Started> {
      if (practice) return practice
      try {
        const started = await start({ ...options, dataDir: folder }, closing.signal)
        practice = started
        return started
      } catch (error) {
        await discard()
        throw error
      }
    },
    join(trainingId: string, username: string, closed: AbortSignal): Practice | undefined {
      if (practice?.id !== trainingId) return undefined
      awaited.delete(username)
      windows.set(closed, username)
      closed.addEventListener('abort', () => windows.delete(closed) && waitFor(username))
      return practice
    },
    leave(closed: AbortSignal) {
      if (windows.delete(closed)) void discardIfUnused()
    },
    close() {
      closing.abort()
      clearTimeout(timer)
      return inTurn(discard)
    },
  }
}

/** Deletes a copy's folder, first stopping any etcd node that a crash left running on it. */
async function removeCopy(folder: string, log: Log): Promise<void> {
  await endLeftovers(join(folder, 'etcd', 'processes.json'), log)
  await rm(folder, { recursive: true, force: true, maxRetries: 3 })
}
