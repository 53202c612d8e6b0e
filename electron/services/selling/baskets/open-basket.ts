import type { Refusal } from '#shared/contract/refusals'
import type { Basket } from '#shared/selling/contract'
import type { KeyValue, Txn, TxnResult } from '../../../cluster/etcd/model'
import type { StoredBasket } from '../../../data/keyspace'
import type { BasketEndDetail } from '../../../data/replica'
import type { EndReason } from './ended-baskets'

/** This terminal's view of a basket. */
export interface OpenBasket {
  key: string
  stored: StoredBasket
  modRevision: number
  leaseId: string
  /** Measured on the terminal's monotonic clock. */
  deadline: number
  /** True if a request about the basket got no response. The basket must then be fenced before any other operation. */
  outcomeUnknown: boolean
}

/** This terminal's baskets. Each runs one operation at a time, and is released at its deadline. */
export interface OpenBaskets {
  get(basketId: string): OpenBasket | undefined
  add(basket: OpenBasket): void
  /** Extends the basket until `deadline` on the monotonic clock. Its lease lasts longer than that. */
  extendTo(basket: OpenBasket, deadline: number): void
  /** Runs `work` once no other operation is changing this basket. */
  inTurn<T>(basketId: string, work: () => Promise<T>): Promise<T>
  /** Like `inTurn`, but first resolves any unknown outcome. @throws Refusal if the basket has ended */
  withBasket<T>(basketId: string, work: (basket: OpenBasket) => Promise<T>): Promise<T>
  /** Fences the basket, so that its state is known and no earlier request can change it. */
  makeCertain(basket: OpenBasket): Promise<void>
  /** Sends a change to a basket. If there is no response, the basket is marked `outcomeUnknown`. */
  send(basket: OpenBasket, txn: Txn): Promise<{ result: TxnResult; unanswered: boolean }>
  /** Records that the step committed at `revision` and the basket is now `stored`. */
  changed(basket: OpenBasket, stored: StoredBasket, revision: number): void
  /**
   * Adopts the cluster's version of the basket, which is undefined if the basket is gone.
   * @returns the refusal that reports the change
   */
  adopt(basket: OpenBasket, kv: KeyValue | undefined): Refusal
  ended(basket: OpenBasket, why: EndReason): void
  /** Records that this terminal moved the basket to a new id. */
  movedAway(basket: OpenBasket, newBasketId: string, by: BasketEndDetail): void
  /** The basket's new id, if this terminal moved it. */
  movedTo(basketId: string): string | undefined
  /**
   * Releases whatever places the basket has when the call runs.
   * @throws Refusal `BASKET_TAKEN` or `HOLD_EXPIRED` if someone else now has the basket; `BASKET_CHANGED` if the basket
   * is still open because every attempt lost a race
   */
  letGo(basket: OpenBasket, why: EndReason): Promise<void>
  /** Marks a basket id as no longer usable. */
  spend(basketId: string): void
  /** @throws Refusal if this id is no longer usable */
  refuseSpent(basketId: string): void
  isSpent(basketId: string): boolean
  /** The baskets shown in the UI. Parked baskets appear in the list shared by all terminals instead. */
  list(): Basket[]
  view(basket: OpenBasket): Basket
  close(): void
}
