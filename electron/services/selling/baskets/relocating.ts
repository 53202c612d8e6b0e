import { newId } from '#shared/base/ids'
import { type BasketEnd, Refusal } from '#shared/contract/refusals'
import { ClusterFailure, type KeyValue } from '../../../cluster/etcd/model'
import { keyspace, type StoredBasket } from '../../../data/keyspace'
import { isUnanswered } from '../../../terminal/refusing'
import type { Uses } from '../../../terminal/uses'
import type { Seller } from '../seller'
import { adopt } from './arrivals'
import type { HoldLeases } from './hold-lease'
import type { OpenBasket, OpenBaskets } from './open-basket'
import { type LocatedBasket, nameForOlderTills, relocationStep } from './relocation-transactions'

/** How a basket is moved to this terminal, and which of its fields change. */
export interface Destination {
  how: Exclude<BasketEnd, 'freed' | 'handed-over'>
  by: Seller
  /** How long the basket lasts here. If undefined, it keeps its original deadline. */
  forMs: number | undefined
  change: Partial<
    Pick<StoredBasket, 'seller' | 'sellerName' | 'orderId' | 'aside' | 'goods' | 'entered' | 'extensions'>
  >
}

/** Moves a basket with all its claims to a new key and a new lease, in one transaction. */
export interface Relocations {
  /**
   * Moves the basket to this terminal from wherever it is. Idempotent.
   * @param newBasketId an id that has never been used
   * @returns the new basket, or undefined if the relocation is repeated after the new basket has ended
   */
  relocate(
    from: { terminalId: string; basketId: string },
    newBasketId: string,
    /** Chooses the destination, given the basket's current state. @throws Refusal if the relocation is not allowed */
    decide: (stored: StoredBasket) => Destination,
  ): Promise<OpenBasket | undefined>
  /** Reads the basket from the cluster and passes it to `work`. For this terminal's own baskets, this runs inside `inTurn`. */
  withFound<T>(
    from: { terminalId: string; basketId: string },
    work: (found: LocatedBasket, own: OpenBasket | undefined) => Promise<T>,
  ): Promise<T>
}

export interface RelocationOptions
  extends Uses<'connection' | 'replica' | 'terminalId' | 'clock' | 'auditLog'> {
  leases: HoldLeases
  baskets: OpenBaskets
}

export function createRelocations(options: RelocationOptions): Relocations {
  const { connection, replica, terminalId: here, clock, auditLog, leases, baskets } = options

  const withFound: Relocations['withFound'] = async (from, work) => {
    if (from.terminalId === here && (baskets.get(from.basketId) || baskets.isSpent(from.basketId)))
      return baskets.withBasket(from.basketId, basket => work(basket, basket))
    const key = keyspace.basket.key(from.terminalId, from.basketId)
    const kv = await connection.get(key)
    if (kv) return work({ key, stored: keyspace.basket.edit(kv), modRevision: kv.modRevision }, undefined)
    throw takenBy(key) ?? new Refusal('NOT_FOUND', { what: 'basket', id: from.basketId })
  }

  /** Performs the relocation. @throws Refusal if nothing was moved and no delayed attempt can still succeed. */
  const carryOut = async (
    found: LocatedBasket,
    openBasket: OpenBasket | undefined,
    newBasketId: string,
    to: Destination,
  ) => {
    const { how, by } = to
    const { basketId: oldId, terminalId: oldTerminal } = found.stored
    const nowMs = clock.now()
    const forMs = to.forMs ?? Math.max(0, Date.parse(found.stored.openUntil) - nowMs)
    const stored: StoredBasket = {
      ...found.stored,
      aside: undefined,
      ...to.change,
      terminalId: here,
      basketId: newBasketId,
      stepId: newId(),
      movedFrom: { terminalId: oldTerminal, basketId: oldId, how, byName: by.name },
      openUntil: new Date(nowMs + forMs).toISOString(),
    }
    const detail = { how, byName: by.name, terminalId: here }
    const places = stored.lines.length
    const startedAt = clock.monotonic()
    const leaseId = await leases.forRelocation(forMs)
    const step = relocationStep(found, stored, leaseId)
    try {
      const { succeeded, revision, results } = await auditLog.administerInTurn({
        ...step,
        entry: {
          actor: by.username,
          action: `basket-${how}`,
          subject: found.key,
          detail: { ...detail, ...nameForOlderTills(options.replica, by), basketId: newBasketId, places },
        },
      })
      if (!succeeded) {
        leases.revoke(leaseId)
        const [fromKv] = results.map(result => (result.op === 'get' ? result.kvs[0] : undefined))
        throw refusalOf(found, openBasket, fromKv)
      }
      if (openBasket) baskets.movedAway(openBasket, newBasketId, detail)
      const basket: OpenBasket = {
        key: keyspace.basket.key(here, newBasketId),
        stored,
        modRevision: revision,
        leaseId,
        deadline: startedAt + forMs,
        outcomeUnknown: false,
      }
      baskets.add(basket)
      return basket
    } catch (error) {
      if (isUnanswered(error)) {
        if (openBasket) openBasket.outcomeUnknown = true
        // The relocation definitely failed, so nothing will ever use the new lease.
      } else if (error instanceof ClusterFailure) leases.revoke(leaseId)
      throw error
    }
  }

  const refusalOf = (
    found: LocatedBasket,
    openBasket: OpenBasket | undefined,
    now: KeyValue | undefined,
  ): Refusal => {
    if (openBasket) return baskets.adopt(openBasket, now)
    return takenBy(found.key) ?? new Refusal('BASKET_CHANGED', {})
  }

  const takenBy = (key: string): Refusal | undefined => {
    const by = replica.state.basketEnds.get(key)
    return by && new Refusal('BASKET_TAKEN', by)
  }

  return {
    withFound,
    relocate: (from, newBasketId, decide) =>
      auditLog.inTurn(async () => {
        if (from.terminalId === here && baskets.movedTo(from.basketId) === newBasketId)
          return baskets.get(newBasketId)
        // An earlier attempt whose response was lost may already have moved the basket here.
        await baskets.inTurn(newBasketId, () => adopt(options, newBasketId))
        const already = baskets.get(newBasketId)
        if (already) return already
        baskets.refuseSpent(newBasketId)
        return withFound(from, (found, openBasket) =>
          carryOut(found, openBasket, newBasketId, decide(found.stored)),
        )
      }),
  }
}
