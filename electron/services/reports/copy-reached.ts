import { Refusal } from '#shared/contract/refusals'
import type { Connection } from '../../cluster/etcd/model'
import type { Warehouse } from '../../data/warehouse'

type WarehouseProgress = Pick<Warehouse, 'state' | 'changed'>

/** Opens the reporting copy and waits until it reaches `revision`. @throws Refusal `REPORTS_NOT_READY` on failure */
export async function copyReached(
  warehouse: WarehouseProgress,
  revision: number,
  signal?: AbortSignal,
): Promise<void> {
  for (;;) {
    signal?.throwIfAborted()
    const copy = warehouse.state()
    if (copy.phase === 'live' && copy.revision >= revision) return
    if (copy.phase === 'failed')
      throw new Refusal('REPORTS_NOT_READY', {}, { cause: new Error(copy.problem) })
    await warehouse.changed(copy, signal)
  }
}

/** Resolves when the copy includes all sales up to now. In a quiet venue this takes up to ten seconds. */
export async function copyIsCurrent(
  { connection, warehouse }: { connection: Pick<Connection, 'range'>; warehouse: WarehouseProgress },
  signal?: AbortSignal,
): Promise<void> {
  const { revision } = await connection.range('', '\0', { limit: 1 })
  await copyReached(warehouse, revision, signal)
}
