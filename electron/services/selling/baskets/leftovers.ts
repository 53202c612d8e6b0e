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
 * Frees the baskets from before a restart, including those fetched from another terminal: their customers have left.
 * A basket put aside is kept with its remaining time, because its customer will return. A freed basket's lease is
 * revoked too, because a late message of the earlier run could reopen the basket.
 */
export async function takeLeftovers(options: TakeLeftoversOptions): Promise<void> {
  const { connection, terminalId, leases, log, baskets } = options
  const freed = new Set<string>()
  const kept = new Set<string>()
  for await (const { kvs } of connection.pages(keyspace.basket.prefix(terminalId))) {
    for (const kv of kvs) {
      const decoded = keyspace.basket.decode(kv.value)
      // A basket that cannot be read, or that a newer build wrote, ends with its lease.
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
        // The replica may have shown the basket already, so that it was adopted as a new arrival.
        const adopted = baskets.get(basketId)
        if (adopted)
          await baskets.letGo(adopted, 'released').catch((error: unknown) => {
            // Somebody else has it now.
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
