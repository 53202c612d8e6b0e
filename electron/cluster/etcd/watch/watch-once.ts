import type { ClusterFailure, Connection, WatchResponse } from '../model'

/** If a stream stayed open for this long, it was not rejected outright, so the next attempt needs no delay. */
const stoodMs = 1_000

/** What to do after a stream ends: resume from the cursor, take a snapshot first, or stop. */
export interface WatchEnd {
  next: 'watch' | 'snapshot' | 'nothing'
  why: string
  endpoint: string
  /** The stream delivered changes or stayed open for a while, so the backoff is reset. */
  stood: boolean
}

export interface WatchOnceOptions {
  connection: Connection
  prefix: string
  /** The cluster that the cursor belongs to. */
  clusterId: string
  avoid: string | undefined
  withFormer?: boolean
  signal: AbortSignal
  /** The first revision that has not been delivered. */
  cursor(): number
  onOpen(endpoint: string): void
  onResponse(response: WatchResponse): void
}

/** Runs a watch on a single stream until the stream ends. @throws the signal's reason if the signal aborts */
export function watchOnce(options: WatchOnceOptions): Promise<WatchEnd> {
  const { connection, prefix, clusterId, avoid, signal, cursor, onOpen, onResponse } = options
  signal.throwIfAborted()
  return new Promise((resolve, reject) => {
    const began = performance.now()
    const beganAt = cursor()
    let revisionVerified = false

    const stop = () => {
      stream.close()
      stopListening()
      signal.removeEventListener('abort', abort)
    }
    const end = (next: WatchEnd['next'], why: string) => {
      stop()
      const stood = cursor() > beganAt || performance.now() - began > stoodMs
      resolve({ next, why, endpoint: stream.endpoint, stood })
    }
    const abort = () => {
      stop()
      reject(signal.reason)
    }

    /**
     * This member may just be lagging behind the previous member. Only a linearizable read proves that the cluster was
     * rolled back.
     */
    const verifyRevision = async () => {
      const newest = await connection.range(prefix, `${prefix}\0`, { countOnly: true })
      if (newest.clusterId !== clusterId || newest.revision < cursor() - 1)
        end('snapshot', 'The cluster is behind what was seen: it was restored or made anew')
    }

    const stream = connection.openWatch({
      prefix,
      startRevision: beganAt,
      avoid,
      withFormer: options.withFormer,
      onResponse(response) {
        if (response.clusterId !== clusterId) return end('snapshot', 'The watch answers from another cluster')
        if (response.revision < beganAt - 1 && !revisionVerified) {
          revisionVerified = true
          verifyRevision().catch(error => end('watch', String(error)))
        }
        onResponse(response)
      },
      onEnd: failure => end(nextAfter(failure), failure.message),
    })
    onOpen(stream.endpoint)
    const stopListening = connection.onClusterChanged(seen => {
      if (seen !== clusterId) end('snapshot', 'An answer came from another cluster')
    })
    signal.addEventListener('abort', abort)
  })
}

function nextAfter({ kind, reason }: ClusterFailure): WatchEnd['next'] {
  if (reason === 'closed') return 'nothing'
  // Either the history was compacted past the cursor, or permission was denied. Only a new snapshot can show which.
  return kind === 'refused' ? 'snapshot' : 'watch'
}
