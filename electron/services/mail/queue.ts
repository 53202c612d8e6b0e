import { bulkhead } from 'cockatiel'
import { keyspace, prefixEnd } from '../../data/keyspace'
import type { Uses } from '../../terminal/uses'
import { indexed, instantAt, keptMs, mailAbout, type VersionedMail } from './store'

export const dayMs = 86_400_000

export interface QueueState {
  /** The pending messages, in the order in which they will be sent. */
  waiting: VersionedMail[]
  /** The times at which the server accepted messages in the last 24 hours, oldest first. */
  takenMs: number[]
}

/** Whether someone is waiting for the message, as with a code or tickets. */
export const isAwaited = ({ value }: VersionedMail): boolean => value.neededBy === undefined

/** Whether it is awaited but soon useless, as a verification code is. Anyone can make the kiosk send those. */
export const isShortLived = (found: VersionedMail): boolean =>
  isAwaited(found) && found.value.notAfter !== undefined

export const lapsesMs = ({ value: { notAfter, queuedAt } }: VersionedMail): number =>
  notAfter ? Date.parse(notAfter) : Date.parse(queuedAt) + keptMs

function entryOf(found: VersionedMail) {
  const { state, problem, neededBy, changedAt, tries } = found.value
  const isTaken =
    state === 'sent' || state === 'sending' || ['cut-off', 'returned'].includes(problem?.cause ?? '')
  return {
    found,
    // Tickets that the server has already put off go ahead of codes.
    neededMs: neededBy ? Date.parse(neededBy) : tries > 0 && !isShortLived(found) ? -1 : 0,
    lapsesMs: lapsesMs(found),
    takenMs: isTaken ? Date.parse(changedAt) : 0,
  }
}

/**
 * This till's cache of pending and recently sent messages. The stored index only sorts them by next attempt. After the
 * first call, `read` fetches only the changes from the cluster.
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
    /** Marks a message as stale after this till changes it or finds that it has changed. The watch may lag behind. */
    outdate: ({ value }: VersionedMail) => void changed.add(value.about),
    close,
  }
}
export type MailQueue = ReturnType<typeof followQueue>

/** Every till must sort the same way, because the call list depends on this order. */
const byKey = ({ value: a }: VersionedMail, { value: b }: VersionedMail) =>
  a.about + a.mailId < b.about + b.mailId ? -1 : 1
