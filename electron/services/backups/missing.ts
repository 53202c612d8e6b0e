import { isDeepStrictEqual } from 'node:util'
import type { MissingSales } from '#shared/backups/lost-sale'
import { missingSalesIn, type Replica, type Told, toldState } from '../../replica'

/** Shows cashiers the lost sales, and the tills whose sales may also be missing. */
export function tellMissing(replica: Replica): Told<MissingSales> & { close(): void } {
  const { set, ...told } = toldState(missingSalesIn(replica))
  const close = replica.onChange(({ anew, lostSales, welcome }) => {
    if (!anew && !lostSales && !welcome) return
    const now = missingSalesIn(replica)
    if (!isDeepStrictEqual(now, told.state())) set(now)
  })
  return { ...told, close }
}
