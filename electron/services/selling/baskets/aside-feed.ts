import { goodsMinor } from '#shared/orders/order-rules'
import type { StandingBasket, StandingBaskets } from '#shared/selling/baskets-contract'
import { basketSums } from '#shared/selling/charges'
import type { StoredBasket } from '../../../keyspace'
import { Feed, houseCharges, type Replica, type ReplicaState } from '../../../replica'

/** The baskets that were put aside at any terminal, according to the replica. */
export interface AsideFeed {
  readonly aside: Feed<StandingBaskets, StandingBaskets>
  close(): void
}

export function createAsideFeed(replica: Replica): AsideFeed {
  const aside: AsideFeed['aside'] = new Feed(() => ({
    epoch: replica.epoch,
    revision: replica.state.revision,
    value: basketsAside(replica.state),
  }))
  const close = replica.onChange((touched, revision) => {
    if (touched.baskets.size > 0 && aside.readerCount > 0)
      aside.publish(revision, basketsAside(replica.state))
  })
  return { aside, close }
}

function basketsAside(state: ReplicaState): StandingBaskets {
  const baskets = [...state.baskets.values()]
    .filter(({ value }) => value.aside)
    .map(({ value }) => standing(state, value))
    .sort((a, b) => (a.openUntil < b.openUntil ? -1 : 1))
  return { baskets }
}

function standing(state: ReplicaState, basket: StoredBasket): StandingBasket {
  const { terminalId, basketId, sellerName, openedAt, openUntil, aside, lines, currency } = basket
  const goods = aside && basket.goods
  const places = new Map<string, StandingBasket['places'][number]>()
  for (const { eventName, areaName, ticketName } of lines) {
    const kind = `${eventName}\n${areaName}\n${ticketName}`
    const known = places.get(kind)
    if (known) known.count++
    else places.set(kind, { eventName, areaName, ticketName, count: 1 })
  }
  return {
    terminalId,
    basketId,
    sellerName,
    openedAt,
    openUntil,
    ...(aside && { customerName: aside.customerName }),
    extensions: basket.extensions ?? 0,
    places: [...places.values()],
    ...(goods && { goodsCount: goods.length }),
    vouchers: basket.entered?.vouchers,
    currency,
    totalMinor: basketSums(basket, houseCharges(state)).totalMinor + goodsMinor(goods),
  }
}
