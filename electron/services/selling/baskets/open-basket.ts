import type { Refusal } from '#shared/contract/refusals'
import type { Basket } from '#shared/selling/contract'
import type { KeyValue, Txn, TxnResult } from '../../../cluster/etcd/model'
import type { StoredBasket } from '../../../data/keyspace'
import type { BasketEndDetail } from '../../../data/replica'
import type { EndReason } from './ended-baskets'

/** A basket as this terminal knows it. */
export interface OpenBasket {
  key: string
  stored: StoredBasket
  modRevision: number
  leaseId: string
  /** On the terminal's monotonic clock. */
  deadline: number
  /** A message about it had no answer: it is fenced before anything else is done with it. */
  outcomeUnknown: boolean
}

/** The baskets of this terminal: one operation at a time on each, and each let go at its deadline. */
export interface OpenBaskets {
  get(basketId: string): OpenBasket | undefined
  add(basket: OpenBasket): void
  /** Extends the basket until `deadline` on the monotonic clock. Its lease lasts longer than that. */
  extendTo(basket: OpenBasket, deadline: number): void
  /** Runs `work` when nothing else changes this basket. */
  inTurn<T>(basketId: string, work: () => Promise<T>): Promise<T>
  /** Like `inTurn`, but first makes the basket's state certain. @throws Refusal if the basket has ended */
  withBasket<T>(basketId: string, work: (basket: OpenBasket) => Promise<T>): Promise<T>
  /** After this no earlier message about the basket can change it, and we know what it is. */
  makeCertain(basket: OpenBasket): Promise<void>
  /** Sends a change of a basket; one without an answer leaves it in doubt. */
  send(basket: OpenBasket, txn: Txn): Promise<{ result: TxnResult; unanswered: boolean }>
  /** The step was carried out at `revision`; the basket is now `stored`. */
  changed(basket: OpenBasket, stored: StoredBasket, revision: number): void
  /** Adopts the cluster's version of the basket (undefined: it is gone). @returns the refusal that reports this */
  adopt(basket: OpenBasket, kv: KeyValue | undefined): Refusal
  ended(basket: OpenBasket, why: EndReason): void
  /** This terminal moved the basket to a new id. */
  movedAway(basket: OpenBasket, newBasketId: string, by: BasketEndDetail): void
  /** The basket's new id, if this terminal moved it. */
  movedTo(basketId: string): string | undefined
  /**
   * Frees all places that the basket has by then.
   * @throws Refusal `BASKET_TAKEN` or `HOLD_EXPIRED` when somebody else has it now; `BASKET_CHANGED` when it is still
   * open, since others were faster each time
   */
  letGo(basket: OpenBasket, why: EndReason): Promise<void>
  /** Marks a basket id as no longer usable. */
  spend(basketId: string): void
  /** @throws Refusal if this id is no longer usable */
  refuseSpent(basketId: string): void
  isSpent(basketId: string): boolean
  /** The baskets that the page shows. Baskets put aside are in the list for all terminals instead. */
  list(): Basket[]
  view(basket: OpenBasket): Basket
  close(): void
}
