import { setTimeout as pause } from 'node:timers/promises'
import type { Connection } from '../../cluster/etcd/model'
import { keyspace, prefixEnd } from '../../data/keyspace'

/** Long work calls this between its steps. It resolves when the work may go on. */
export type GiveWay = () => Promise<void>

export const usualWay = {
  /** Short work is not held up. */
  afterMs: 10_000,
  /** The venue counts as selling for so long after a till's last record. */
  sellsForMs: 60_000,
  restsPerWork: 3,
  /** All rests together. etcd keeps the revision that is being read for an hour. */
  restsAtMostMs: 10 * 60_000,
}

/**
 * Lets long work rest while the venue sells. A low priority is not enough: the work shares caches and memory with the
 * till, and the node that serves it has the usual priority.
 */
export function givingWay(venue: Pick<Connection, 'range'>, way = usualWay): GiveWay {
  const prefix = keyspace.ledger.prefix()
  const startedAt = performance.now()
  let stepBeganAt = startedAt
  let restedMs = 0
  let soldAt = Number.NEGATIVE_INFINITY
  let seen: number | undefined

  async function look(): Promise<void> {
    const { kvs } = await venue.range(prefix, prefixEnd(prefix), { keysOnly: true })
    const newest = Math.max(0, ...kvs.map(({ modRevision }) => modRevision))
    if (newest > (seen ?? newest)) soldAt = performance.now()
    seen = Math.max(seen ?? 0, newest)
  }

  return async () => {
    // A venue that does not answer sells nothing, and the work does not wait for it.
    look().catch(() => {})
    const now = performance.now()
    const isInTheWay = now - startedAt > way.afterMs && now - soldAt < way.sellsForMs
    const restMs = Math.min(way.restsPerWork * (now - stepBeganAt), way.restsAtMostMs - restedMs)
    if (isInTheWay && restMs > 0) {
      restedMs += restMs
      await pause(restMs)
    }
    stepBeganAt = performance.now()
  }
}
