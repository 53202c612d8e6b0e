import { setTimeout as pause } from 'node:timers/promises'
import { isDeepStrictEqual } from 'node:util'
import { Etcd3 } from 'etcd3'
import { sharedNow } from '../bench/clock'
import type { HistoryStep, HistoryWrite } from './history'

/**
 * After this long without a message, the observer switches to the next member. This is safe because the observer tracks
 * its own cursor.
 *
 * The timeout doubles each time, because the writes that filled a store arrive in one large message, which a busy machine
 * is slow to read.
 */
const silenceMs = 2_000
const maxReceiveBytes = 256 * 1024 * 1024
/** How many known revisions each new stream rereads, in order to detect any that the store has lost and replaced. */
const readAgain = 1_000

/** Records every revision of the store during a chaos test, using a raw watch connected directly to the nodes. */
export interface Observer extends AsyncDisposable {
  /** The store's current history. */
  readonly steps: readonly HistoryStep[]
  /** Revisions that the store has since lost. */
  readonly forgotten: readonly HistoryStep[]
  readonly revision: number
  /** The reason the history is incomplete, if any. */
  readonly problem: string | undefined
  /** @throws if the observer does not see the revision in time. */
  reached(revision: number, withinMs?: number): Promise<void>
}

interface WatchEvent {
  type: string
  kv: { key: Buffer; value: Buffer; mod_revision: string; lease: string }
}
interface WatchAnswer {
  header: { revision: string }
  canceled: boolean
  compact_revision: string
  events: WatchEvent[]
}

/**
 * Watches the whole store rather than just the namespace, so that revisions are consecutive and a missed one can be
 * detected.
 * @param onStep called for each revision, and again for its replacement if the store loses it
 */
export function observe(options: {
  endpoints: readonly string[]
  namespace: string
  /** The first revision written to the store. */
  from: number
  onStep?(step: HistoryStep): void
}): Observer {
  const { endpoints, namespace, from, onStep } = options
  const steps: HistoryStep[] = []
  const forgotten: HistoryStep[] = []
  let cursor = from
  /** The oldest revision that has not been compacted. */
  let oldest = from
  let problem: string | undefined
  let closed = false
  let stop = () => {}
  let patienceMs = silenceMs

  const take = (revision: number, changes: HistoryWrite[]) => {
    if (revision < cursor) {
      if (isDeepStrictEqual(steps[revision - from]?.changes, changes)) return
      forgotten.push(...steps.splice(revision - from))
      cursor = revision
    }
    if (revision > cursor) problem ??= `revision ${cursor} was never seen: ${revision} came next`
    cursor = revision + 1
    const step = { revision, at: sharedNow(), changes }
    steps.push(step)
    onStep?.(step)
  }

  const takeAll = (events: readonly WatchEvent[]) => {
    const byRevision = new Map<number, HistoryWrite[]>()
    for (const { type, kv } of events) {
      const revision = Number(kv.mod_revision)
      const changes = byRevision.get(revision) ?? []
      byRevision.set(revision, changes)
      const key = kv.key.toString('utf8')
      if (!key.startsWith(namespace)) continue
      changes.push({
        key: key.slice(namespace.length),
        value: type === 'Delete' ? undefined : kv.value.toString('utf8'),
        leaseId: kv.lease === '0' ? undefined : kv.lease,
      })
    }
    for (const [revision, changes] of byRevision) take(revision, changes)
  }

  /** Reads one stream until it fails, times out or cannot be continued. */
  const watchOnce = async (endpoint: string) => {
    const client = new Etcd3({
      hosts: endpoint,
      // With the default flow-control window, a large message needs a round trip for every 64 kB.
      grpcOptions: {
        'grpc.max_receive_message_length': maxReceiveBytes,
        'grpc-node.flow_control_window': maxReceiveBytes,
      },
    })
    let silence: NodeJS.Timeout | undefined
    try {
      const stream = await client.watchClient.watch()
      await new Promise<void>(resolve => {
        const listen = () => {
          clearTimeout(silence)
          silence = setTimeout(() => {
            patienceMs *= 2
            resolve()
          }, patienceMs)
        }
        listen()
        stop = resolve
        if (closed) resolve()
        stream.on('error', () => resolve())
        stream.on('end', () => resolve())
        stream.on('data', (answer: unknown) => {
          const { header, canceled, compact_revision, events } = answer as WatchAnswer
          // The revisions that are being reread may arrive in a separate message, before the message that timed out.
          const last = Number(events.at(-1)?.kv.mod_revision)
          if (last >= Math.min(cursor, Number(header.revision))) patienceMs = silenceMs
          listen()
          if (canceled) {
            oldest = Math.max(oldest, Number(compact_revision) + 1)
            if (oldest > cursor) problem ??= `compacted before revision ${cursor} was seen`
            return resolve()
          }
          takeAll(events)
        })
        stream.write({
          create_request: {
            key: Buffer.from([0]),
            range_end: Buffer.from([0]),
            start_revision: String(Math.max(oldest, cursor - readAgain)),
          },
        })
      })
      stream.cancel()
    } finally {
      clearTimeout(silence)
      client.close()
    }
  }

  const run = async () => {
    for (let n = 0; !closed && problem === undefined; n++) {
      await watchOnce(endpoints[n % endpoints.length] as string).catch(() => undefined)
      await pause(20)
    }
  }
  const running = run()

  return {
    steps,
    forgotten,
    get revision() {
      return cursor - 1
    },
    get problem() {
      return problem
    },
    async reached(revision, withinMs = 15_000) {
      for (const giveUpAt = performance.now() + withinMs; cursor <= revision; await pause(10))
        if (problem !== undefined || performance.now() > giveUpAt)
          throw new Error(problem ?? `The observer is at ${cursor - 1} and does not come to ${revision}`)
    },
    async [Symbol.asyncDispose]() {
      closed = true
      stop()
      await running
    },
  }
}
