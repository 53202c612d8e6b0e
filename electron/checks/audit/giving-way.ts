import { setTimeout as pause } from 'node:timers/promises'
import type { Connection } from '../../cluster/etcd/model'
import { keyspace, prefixEnd } from '../../data/keyspace'

/** Long-running work calls this between steps. It resolves when the work may continue. */
export type GiveWay = () => Promise<void>

export const usualWay = {
  /** Short work is never delayed. */
  afterMs: 10_000,
  /** The venue is considered to be selling for this long after a till's last record. */
  sellsForMs: 60_000,
  restsPerWork: 3,
  /** The limit for all pauses combined, because etcd keeps the audited revision for only an hour. */
  restsAtMostMs: 10 * 60_000,
}

/**
 * Throttles long-running work while the venue is selling. Low priority alone is not enough, because the work shares
 * caches and memory with the till, and the node that serves its reads runs at normal priority.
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
    // An unreachable venue is not selling, so the work does not wait for it.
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
