import { isDeepStrictEqual } from 'node:util'
import type { MissingSales } from '#shared/backups/lost-sale'
import { keyspace } from '../../data/keyspace'
import { missingSalesIn, type ObservableState, type Replica, toldState } from '../../data/replica'

/** Shows cashiers the lost sales, and the tills whose sales may also be missing. */
export function tellMissing(replica: Replica): ObservableState<MissingSales> & { close(): void } {
  const { set, ...told } = toldState(missingSalesIn(replica))
  const close = replica.onChange(({ anew, lostSales, welcome, kinds }) => {
    if (!anew && !lostSales && !welcome && !kinds.has(keyspace.config.restored.name)) return
    const now = missingSalesIn(replica)
    if (!isDeepStrictEqual(now, told.state())) set(now)
  })
  return { ...told, close }
}
