import type { Connection } from '../../../cluster/etcd/model'
import { keyspace } from '../../../data/keyspace'
import type { Clock } from '../../../platform/clock'
import type { Uses } from '../../../terminal/uses'
import type { HoldLeases } from './hold-lease'
import type { OpenBaskets } from './open-basket'

interface WatchArrivalsOptions extends Uses<'connection' | 'replica' | 'terminalId' | 'clock' | 'log'> {
  leases: HoldLeases
  baskets: OpenBaskets
}

/** Opens the baskets that reached this terminal through a relocation whose response was lost. */
export function watchArrivals(options: WatchArrivalsOptions): { close(): void } {
  const { replica, terminalId, log, baskets } = options
  const arriving = new Set<string>()

  const close = replica.onChange(touched => {
    if (!touched.baskets.has(terminalId)) return
    for (const { value } of replica.state.baskets.values()) {
      const { basketId } = value
      if (value.terminalId !== terminalId || !value.movedFrom || arriving.has(basketId)) continue
      if (baskets.get(basketId) || baskets.isSpent(basketId)) continue
      arriving.add(basketId)
      baskets
        .inTurn(basketId, () => adopt(options, basketId))
        .catch((error: unknown) => {
          log.warn(
            { 'event.action': 'basket-not-adopted', err: error },
            'could not take over a basket that was moved here; it will expire with its lease',
          )
        })
        .finally(() => arriving.delete(basketId))
    }
  })
  return { close }
}

/** Adopts a basket assigned to this terminal, for the time left on its lease. Call this inside the basket's `inTurn`. */
export async function adopt(
  options: {
    connection: Connection
    terminalId: string
    clock: Clock
    leases: HoldLeases
    baskets: OpenBaskets
  },
  basketId: string,
): Promise<void> {
  const { connection, terminalId, clock, leases, baskets } = options
  if (baskets.get(basketId) || baskets.isSpent(basketId)) return
  const key = keyspace.basket.key(terminalId, basketId)
  const kv = await connection.get(key)
  if (!kv?.leaseId) return
  const stored = keyspace.basket.edit(kv)
  const leftMs = await leases.leftMs(kv.leaseId)
  baskets.add({
    key,
    stored,
    modRevision: kv.modRevision,
    leaseId: kv.leaseId,
    deadline: clock.monotonic() + Math.max(0, leftMs),
    outcomeUnknown: false,
  })
}
