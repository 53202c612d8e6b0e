import type { TerminalClient } from '#shared/contract/index'
import type { Place } from '#shared/orders/order'
import type { Basket } from '#shared/selling/contract'
import { createTryIds } from '../../stores/try-ids'
import type { TillStore } from '../till-store'
import { createAlone } from './alone'

export interface Repriced {
  basketId: string
  places: readonly Place[]
  /** The price per ticket; undefined restores the list price. */
  priceMinor: number | undefined
  reason: string
  approval: string | undefined
}

/** Changes the price of tickets in a basket. A retry reuses the operation's id. */
export function createRepricing({
  till,
  selling,
}: {
  till: TillStore
  selling: Pick<TerminalClient['selling'], 'reprice'>
}) {
  const alone = createAlone(till)
  const tries = createTryIds()
  return {
    /** @throws a `CallFailure` */
    reprice: ({ basketId, places, priceMinor, reason, approval }: Repriced): Promise<Basket | undefined> =>
      alone(async () => {
        const meant = places.map(({ eventId, areaId, slot }) => ({ eventId, areaId, slot }))
        const operationId = tries.idFor([basketId, meant, priceMinor, reason])
        const basket = await selling.reprice({
          operationId,
          basketId,
          places: meant,
          reason,
          ...(priceMinor !== undefined && { priceMinor }),
          ...(approval !== undefined && { approval }),
        })
        tries.done()
        return basket
      }),
  }
}
