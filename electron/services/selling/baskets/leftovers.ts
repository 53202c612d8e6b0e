import { isRefusal } from '#shared/contract/refusals'
import type { Txn } from '../../../cluster/etcd/model'
import { keyspace, type StoredBasket } from '../../../data/keyspace'
import type { Uses } from '../../../terminal/uses'
import { adopt } from './arrivals'
import type { HoldLeases } from './hold-lease'
import type { OpenBaskets } from './open-basket'
import { dropTxn } from './transactions'

interface TakeLeftoversOptions extends Uses<'connection' | 'terminalId' | 'clock' | 'log'> {
  leases: HoldLeases
  baskets: OpenBaskets
}

/**
 * Releases the baskets from before a restart, including those fetched from another terminal, since their customers have
 * left. A parked basket keeps its remaining time, because its customer will return. A released basket's lease is also
 * revoked, because a delayed request from the previous run could reopen the basket.
 */
export async function takeLeftovers(options: TakeLeftoversOptions): Promise<void> {
  const { connection, terminalId, leases, log, baskets } = options
  const freed = new Set<string>()
  const kept = new Set<string>()
  for await (const { kvs } of connection.pages(keyspace.basket.prefix(terminalId))) {
    for (const kv of kvs) {
      const decoded = keyspace.basket.decode(kv.value)
      // A basket that is unreadable or was written by a newer build is left to expire with its lease.
      if (!decoded.ok || decoded.readOnly) {
        if (kv.leaseId !== undefined) kept.add(kv.leaseId)
        continue
      }
      const { basketId, aside, lines } = decoded.value
      const isKept = aside !== undefined
      if (kv.leaseId !== undefined) (isKept ? kept : freed).add(kv.leaseId)
      if (isKept) {
        await baskets.inTurn(basketId, () => adopt(options, basketId))
        continue
      }
      await baskets.inTurn(basketId, async () => {
        // The basket may already have appeared in the replica and been adopted as a new arrival.
        const adopted = baskets.get(basketId)
        if (adopted)
          await baskets.letGo(adopted, 'released').catch((error: unknown) => {
            // Someone else has the basket now.
            if (!isRefusal(error)) throw error
          })
        else await connection.txn(freeTxn(decoded.value, kv.modRevision))
      })
      log.info(
        {
          'event.action': 'leftover-basket-freed',
          'basket.id': basketId,
          'basket.places': lines.length,
        },
        'released a basket left by an earlier start',
      )
    }
  }
  for (const leaseId of freed) if (!kept.has(leaseId)) leases.revoke(leaseId)
}

function freeTxn(stored: StoredBasket, basketRevision: number): Txn {
  return dropTxn({
    basket: { ...stored, lines: [] },
    basketRevision,
    dropped: stored.lines,
    leaseId: undefined,
  })
}
