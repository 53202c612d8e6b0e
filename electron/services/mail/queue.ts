import { bulkhead } from 'cockatiel'
import { keyspace, prefixEnd } from '../../data/keyspace'
import type { Uses } from '../../terminal/uses'
import { type VersionedMail, indexed, instantAt, keptMs, mailAbout } from './store'

export const dayMs = 86_400_000

export interface QueueState {
  /** In the order in which they go out. */
  waiting: VersionedMail[]
  /** When the server took each message of the last 24 hours, the oldest first. */
  takenMs: number[]
}

/** Somebody is waiting for it, as for a code or for tickets. */
export const isAwaited = ({ value }: VersionedMail): boolean => value.neededBy === undefined

export const lapsesMs = ({ value: { notAfter, queuedAt } }: VersionedMail): number =>
  notAfter ? Date.parse(notAfter) : Date.parse(queuedAt) + keptMs

function entryOf(found: VersionedMail) {
  const { state, problem, neededBy, changedAt } = found.value
  const isTaken =
    state === 'sent' || state === 'sending' || ['cut-off', 'returned'].includes(problem?.cause ?? '')
  return {
    found,
    neededMs: neededBy ? Date.parse(neededBy) : 0,
    lapsesMs: lapsesMs(found),
    takenMs: isTaken ? Date.parse(changedAt) : 0,
  }
}

/**
 * This till's copy of the messages that wait or have just gone out. The stored index orders them only by their next
 * try. After the first time, `read` asks the cluster only for what has changed.
 */
export function followQueue({ connection, replica, clock }: Uses<'connection' | 'replica' | 'clock'>) {
  const inTurn = bulkhead(1, Number.MAX_SAFE_INTEGER)
  const changed = new Set<string>()
  let entries: ReturnType<typeof entryOf>[] = []
  let isKnown = false
  const close = replica.onChange(({ anew, mail }) => {
    if (anew) isKnown = false
    if (isKnown) for (const about of mail) changed.add(about)
  })

  async function readIndex(): Promise<void> {
    const { outbox } = keyspace
    for (const shelf of ['waiting', 'sending', 'trouble', 'done']) {
      const all = outbox.prefix(shelf)
      const from = shelf === 'done' ? outbox.prefix(shelf, instantAt(clock.now() - dayMs + keptMs)) : all
      for (const kv of (await connection.range(from, prefixEnd(all))).kvs) changed.add(indexed(kv).about)
    }
  }

  async function read(): Promise<QueueState> {
    if (!isKnown) {
      isKnown = true
      entries = []
      await readIndex()
    }
    const abouts = new Set(changed)
    changed.clear()
    const fresh = await mailAbout(connection, [...abouts])
    const sinceMs = clock.now() - dayMs
    entries = entries
      .filter(({ found }) => !abouts.has(found.value.about))
      .concat(fresh.map(entryOf))
      .filter(({ found, takenMs }) => found.value.state === 'waiting' || takenMs > sinceMs)
      .sort((a, b) => a.neededMs - b.neededMs || a.lapsesMs - b.lapsesMs || byKey(a.found, b.found))
    return {
      waiting: entries.filter(({ takenMs }) => takenMs === 0).map(({ found }) => found),
      takenMs: entries
        .map(({ takenMs }) => takenMs)
        .filter(Boolean)
        .sort((a, b) => a - b),
    }
  }

  return {
    read: () =>
      inTurn.execute(() =>
        read().catch((error: unknown) => {
          isKnown = false
          throw error
        }),
      ),
    /** This till has changed a message, or found it changed, and its watch may not have said so yet. */
    outdate: ({ value }: VersionedMail) => void changed.add(value.about),
    close,
  }
}
export type MailQueue = ReturnType<typeof followQueue>

/** Every till must find the same order, because the telephone list goes by it. */
const byKey = ({ value: a }: VersionedMail, { value: b }: VersionedMail) => (a.about + a.mailId < b.about + b.mailId ? -1 : 1)
