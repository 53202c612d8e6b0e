import type { Backup, BackupLoss } from '#shared/backups/contract'
import { capturedMinor, keptLines, returnedMinor } from '#shared/orders/order-rules'
import type { Connection, KeyValue } from '../../cluster/model'
import { allOrders } from '../orders'

/**
 * What a restore would lose: everything the cluster stored after the backup. Compares by revision if the backup was
 * verified, otherwise by time.
 * @param backup undefined for another house's backup, which has nothing of this house
 */
export async function lossSince(connection: Connection, backup: Backup | undefined): Promise<BackupLoss> {
  const { found, takenAt = '' } = backup ?? {}
  const isLater = (revision: number, at: string) => (found ? revision > found.revision : at > takenAt)
  const loss: BackupLoss = { orders: 0, tickets: 0, money: {}, changed: 0 }
  const where = ({ modRevision }: KeyValue) => !found || modRevision > found.revision
  for await (const { kv, order } of allOrders(connection, { where })) {
    if (!isLater(kv.createRevision, order.startedAt)) {
      if (isLater(kv.modRevision, order.steps?.at(-1)?.at ?? order.startedAt)) loss.changed++
      continue
    }
    loss.orders++
    loss.tickets += keptLines(order).length
    loss.money[order.currency] =
      (loss.money[order.currency] ?? 0) + capturedMinor(order) - returnedMinor(order)
  }
  return loss
}
