import { Refusal } from '#shared/contract/refusals'
import { withPartyShares } from '#shared/events/price-terms'
import { maySell, ruleOf } from '#shared/house-seats/rules'
import { coded } from '#shared/languages/coded'
import type { Place, TicketLine } from '#shared/orders/order'
import type { BlockKind } from '#shared/selling/block'
import type { PlaceSelection } from '#shared/selling/contract'
import type { Role } from '#shared/users/roles'
import type { KeyValue } from '../../../cluster/etcd/model'
import { readKeys } from '../../../cluster/etcd/read-keys'
import { maxOps } from '../../../cluster/etcd/txn'
import type { StoredBasket } from '../../../data/keyspace'
import { holdRulesOf, rivalsOf, typesSelling } from '../../../data/replica'
import { isUnanswered } from '../../../terminal/refusing'
import type { Uses } from '../../../terminal/uses'
import { emptyBaskets } from '../baskets/empty-basket'
import type { HoldLeases } from '../baskets/hold-lease'
import type { OpenBasket, OpenBaskets } from '../baskets/open-basket'
import { ticketTypeKey } from '../baskets/transactions'
import { choose } from '../places/choose'
import { blockIn, isLiftable, readClaims } from '../places/claim-reads'
import { readBack, takenPlaces } from '../places/conflicts'
import type { Seller } from '../seller'
import { blocksIntoBasketStep, comparedAtOnce } from './block-transactions'
import { putBackLent } from './put-back'

/** Moves blocked places straight into a basket at this terminal, so that no one else can take them in between. */
export interface UnblockIntoBasket {
  unblockIntoBasket(by: Seller, step: Unblocking & { basketId: string; orderId: string }): Promise<OpenBasket>
}

interface Unblocking {
  operationId: string
  wanted: readonly WantedBlock[]
  /** Takes only blocks of this kind. */
  kind?: BlockKind
  /** Takes only the kinds of block that this role is allowed to sell. */
  role?: Role
}

export type WantedBlock = Omit<PlaceSelection & { pick: 'slot' }, 'pick'>

/** How many times the step is attempted when a block or a ticket type is edited concurrently. */
const tries = 8
/** The number of compares reserved for the sequences, the basket and the nested writes. */
const ownCompares = 8

interface UnblockIntoBasketOptions
  extends Uses<'connection' | 'replica' | 'terminalId' | 'clock' | 'auditLog'> {
  leases: HoldLeases
  baskets: OpenBaskets
  holdTtlMs: () => number
  random: () => number
}

export function createUnblockIntoBasket(options: UnblockIntoBasketOptions): UnblockIntoBasket {
  const { auditLog, leases, baskets } = options
  const emptyBasket = emptyBaskets(options)

  return {
    // Lock the sequences first, then the basket, in the same order as a sale.
    unblockIntoBasket: (by, { basketId, orderId, ...step }) =>
      auditLog.inTurn(() =>
        baskets.inTurn(basketId, async () => {
          baskets.refuseSpent(basketId)
          const known = baskets.get(basketId)
          if (known) await baskets.makeCertain(known)
          baskets.refuseSpent(basketId)
          if (known?.stored.stepId === step.operationId) return known
          const basket = known ?? (await emptyBasket(by, basketId, orderId))
          try {
            for (let attempt = 1; !(await tryOnce(options, by, basket, step)); attempt++)
              if (attempt >= tries) throw new Refusal('EDITED_MEANWHILE', { what: basketId })
            if (!known) baskets.add(basket)
          } catch (error) {
            if (isUnanswered(error)) {
              leases.distrust(basket.leaseId)
              // If it is unknown whether the basket exists, its id is never reused and its lease is left to expire.
              if (known) known.outcomeUnknown = true
              else baskets.spend(basketId)
            }
            throw error
          } finally {
            if (!known) leases.closed(basket.leaseId)
          }
          return basket
        }),
      ),
  }
}

/** Makes one attempt. @returns whether the basket has the places; if not, a retry may succeed. */
async function tryOnce(
  options: UnblockIntoBasketOptions,
  by: Seller,
  basket: OpenBasket,
  { operationId, wanted, ...only }: Unblocking,
): Promise<boolean> {
  const { replica, clock, random, auditLog, baskets } = options
  const already = basket.stored.lines
  const { lines, ticketTypes, currency } = choose(
    replica.state,
    wanted.map(want => ({ pick: 'slot', ...want })),
    { nowMs: clock.now(), taken: [], own: wanted, already, random },
  )
  if (already.length > 0 && currency !== basket.stored.currency) throw new Refusal('ONE_CURRENCY', {})
  await putBackLent(options)
  const blocks = await blocksOn(options, lines, only)
  const next: StoredBasket = {
    ...basket.stored,
    currency,
    lines: withPartyShares([...already, ...lines]),
    stepId: operationId,
  }
  const { modRevision: basketRevision, leaseId } = basket
  const rivals = lines.flatMap(line => rivalsOf(replica.state, line))
  const sellers = await sellersOf(options, [...lines, ...rivals])
  const room = Math.min(comparedAtOnce, maxOps - ownCompares - sellers.length) - rivals.length
  if (lines.length > room)
    throw new Refusal('LIMIT_EXCEEDED', {
      name: coded.thing.oneStep(),
      limit: Math.max(1, room),
    })
  const step = { basket: next, basketRevision, added: lines, blocks, rivals, ticketTypes, sellers, leaseId }
  const result = await auditLog.administerInTurn({
    ...blocksIntoBasketStep(step),
    entry: {
      actor: by.username,
      action: 'unblocked-into-basket',
      subject: basket.key,
      detail: { operationId, places: blocks.map(({ key }) => key) },
    },
  })
  if (result.succeeded) {
    baskets.changed(basket, next, result.revision)
    return true
  }
  const [seen, ...read] = readBack(result.results)
  if ((seen?.modRevision ?? 0) !== basketRevision) throw baskets.adopt(basket, seen)
  const taken = takenPlaces(rivals, read.slice(ticketTypes.length + lines.length))
  if (taken.length > 0) throw new Refusal('SEAT_TAKEN', { taken })
  const edits = read.slice(0, ticketTypes.length).map(type => type?.modRevision ?? 0)
  await replica.reached(Math.max(0, ...edits))
  return false
}

/** The stored ticket types that sell any of these places. */
async function sellersOf(
  { connection, replica: { state } }: UnblockIntoBasketOptions,
  places: readonly Place[],
): Promise<KeyValue[]> {
  const keys = places.flatMap(place => typesSelling(state, place).map(ticketTypeKey))
  return [...(await readKeys(connection, keys)).values()]
}

/**
 * The blocks on `places`.
 * @throws Refusal `NOT_BLOCKED` listing the places without a block; `FORBIDDEN` or `NOT_ON_SALE` according to the rule
 * for the block's kind
 */
async function blocksOn(
  { connection, replica }: UnblockIntoBasketOptions,
  places: readonly TicketLine[],
  { kind, role }: Pick<Unblocking, 'kind' | 'role'>,
): Promise<KeyValue[]> {
  const claims = await readClaims(connection, places)
  const others = places.filter((_, n) => {
    const kv = claims[n]
    return !kv || !isLiftable(kv) || (kind !== undefined && blockIn(kv)?.kind !== kind)
  })
  if (others.length > 0)
    throw new Refusal('NOT_BLOCKED', {
      places: others.map(({ eventId, areaId, slot }) => ({ eventId, areaId, slot })),
    })
  for (const [n, kv] of claims.entries()) {
    const block = kv && blockIn(kv)
    const rule = block && ruleOf(holdRulesOf(replica.state), block)
    if (!role || maySell(rule, role)) continue
    if (rule?.soldBy !== 'nobody') throw new Refusal('FORBIDDEN', { needs: 'manager' })
    throw new Refusal('NOT_ON_SALE', { name: places[n]?.placeLabel ?? '', reason: 'closed' })
  }
  return claims.filter(kv => kv !== undefined)
}
