import { Refusal } from '#shared/contract/refusals'
import { withPartyShares } from '#shared/events/price-terms'
import { coded } from '#shared/languages/coded'
import type { Place, TicketLine } from '#shared/orders/order'
import { isSamePlace } from '#shared/orders/order-rules'
import type { Compare, Op, Txn, TxnResult } from '../../../cluster/etcd/model'
import { absent, get, maxOps, nested, packed, put, remove, unchanged } from '../../../cluster/etcd/txn'
import { claimKey, claimTextsOf, keyspace, type StoredBasket } from '../../../data/keyspace'
import type { RequiredPlace } from '../../../data/replica'
import { onSale, ticketTypeKey } from '../baskets/transactions'
import type { PlaceChoice } from './choose'

/** A transaction that takes the first available of several sets of places. */
export interface OneOf {
  txn: Txn
  /** Every place that must be available, in the order in which a failed transaction reads back their claims. */
  asked: readonly RequiredPlace[]
  /** The index of the set that was taken; undefined if none was. */
  taken(result: TxnResult): number | undefined
}

/**
 * Takes the first available set in `alternatives`. Each alternative is nested in the else branch of the previous one, and
 * as many are included as fit in one transaction.
 *
 * The outer transaction checks the shared conditions: `compare`, and the places common to all alternatives. On failure,
 * it reads back the keys in `reads`, then the claims of `asked`.
 * @throws Refusal `LIMIT_EXCEEDED` if the first alternative has too many places and rivals to compare
 */
export function oneOf(
  step: Pick<PlaceChoice, 'alternatives' | 'needs'> & {
    compare: readonly Compare[]
    reads: readonly string[]
    /** Places that need not be available, because the caller owns them. `compare` must cover their owner. */
    mine?: readonly Place[]
    /** The writes to make if the set at `index` is taken. All sets must have equally many, not counting the writes for `mine`. */
    write(lines: readonly TicketLine[], index: number): readonly Op[]
  },
): OneOf {
  const { compare, reads, write, mine = [] } = step
  const isNotMine = (place: RequiredPlace) => !mine.some(candidate => isSamePlace(candidate, place))
  const sets = step.alternatives.map(lines => lines.filter(isNotMine).flatMap(step.needs).filter(isNotMine))
  const [first = [], ...others] = sets
  const room = maxOps - compare.length
  if (first.length > room) {
    const rivals = first.filter(place => place.ends).length
    throw new Refusal('LIMIT_EXCEEDED', { name: coded.thing.oneStep(), limit: Math.max(1, room - rivals) })
  }
  const common = first.filter(line => others.every(lines => lines.includes(line)))
  const readBack = (lines: readonly RequiredPlace[]): Op[] => [...reads, ...lines.map(claimKey)].map(get)
  const free = (lines: readonly RequiredPlace[]) => lines.map(line => absent(claimKey(line)))
  const firstWrites = write(step.alternatives[0] ?? [], 0)
  const offered = offerable({
    compares: compare.length + common.length,
    reads: reads.length + common.length,
    writes: firstWrites.length + mine.length,
    places: sets.map(lines => lines.length - common.length),
  })
  const alternatives = sets.slice(0, offered)
  if (alternatives.length <= 1) {
    const txn = packed({
      compare: [...compare, ...free(first)],
      success: firstWrites,
      failure: readBack(first),
    })
    return { txn, asked: first, taken: ({ succeeded }) => (succeeded ? 0 : undefined) }
  }

  const own = alternatives.map(lines => lines.filter(line => !common.includes(line)))
  const asked = [...common, ...own.flat()]
  const chain = alternatives.reduceRight<readonly Op[]>(
    (otherwise, _, n) => [
      nested({
        compare: free(own[n] ?? []),
        success: n === 0 ? firstWrites : write(step.alternatives[n] ?? [], n),
        failure: otherwise,
      }),
    ],
    readBack(asked),
  )
  return {
    // If the outer compare fails, the alternatives were never checked, so they did not cause the refusal.
    txn: { compare: [...compare, ...free(common)], success: chain, failure: readBack(common) },
    asked,
    taken: branchTaken,
  }
}

/** The outer `succeeded` confirms only the shared compares. The nested results show which alternative was available. */
function branchTaken({ succeeded, results }: TxnResult): number | undefined {
  if (!succeeded) return undefined
  let [branch] = results
  for (let index = 0; branch?.op === 'txn'; index++) {
    if (branch.succeeded) return index
    branch = branch.results[0]
  }
  return undefined
}

/**
 * How many alternatives fit in one transaction. Each nests one level deeper, and each level's longest list counts towards
 * the limit. The last level also reads back every requested place.
 * @param size.places how many places each alternative has besides the shared ones (at least one)
 */
function offerable(size: { compares: number; reads: number; writes: number; places: number[] }): number {
  let used = Math.max(size.compares, size.reads)
  let readBack = size.reads
  for (const [n, places] of size.places.entries()) {
    readBack += places
    const formatVersion = Math.max(places, size.writes)
    if (used + Math.max(formatVersion, readBack) > maxOps) return n
    used += formatVersion
  }
  return size.places.length
}

/** A hold on the first available of several sets of places. */
export interface HoldOneOf extends Pick<OneOf, 'txn' | 'asked'> {
  /** The set that was taken and the resulting basket; undefined if none was. */
  held(result: TxnResult): { basket: StoredBasket; index: number } | undefined
}

/**
 * Adds the first available set in `alternatives` to a basket, opening the basket if `basketRevision` is 0.
 *
 * The places in `instead` do not have to be available, since the basket already holds them. Any that are not in the
 * chosen set are freed in the same step. On failure, reads back the basket, the ticket types and the claims of `asked`,
 * in that order.
 */
export function holdOneOf(
  step: Pick<PlaceChoice, 'alternatives' | 'needs' | 'ticketTypes'> & {
    /** The basket to write, apart from its lines. */
    basket: StoredBasket
    basketRevision: number
    already: readonly TicketLine[]
    instead: readonly TicketLine[]
    leaseId: string
    /** Overrides the prices of the new tickets. */
    priced?: ((lines: readonly TicketLine[]) => TicketLine[]) | undefined
  },
): HoldOneOf {
  const { already, instead, alternatives, needs, ticketTypes, basketRevision, leaseId } = step
  const { terminalId, basketId, sellerName } = step.basket
  const key = keyspace.basket.key(terminalId, basketId)
  const claimText = claimTextsOf({ state: 'hold', terminalId, basketId, sellerName })
  const basketWith = (lines: readonly TicketLine[]): StoredBasket => ({
    ...step.basket,
    lines: withPartyShares(arranged(already, instead, step.priced?.(lines) ?? lines)),
  })
  const { txn, asked, taken } = oneOf({
    alternatives,
    needs,
    compare: [unchanged(key, basketRevision), ...onSale(ticketTypes)],
    reads: [key, ...ticketTypes.map(type => ticketTypeKey(type.value))],
    mine: instead,
    write: lines => [
      ...lines.map(line => put(claimKey(line), claimText(line), { leaseId })),
      ...without(instead, lines).map(place => remove(claimKey(place))),
      put(key, keyspace.basket.encode(basketWith(lines)), { leaseId }),
    ],
  })
  return {
    txn,
    asked,
    held(result) {
      const index = taken(result)
      const lines = index === undefined ? undefined : alternatives[index]
      return index === undefined || !lines ? undefined : { basket: basketWith(lines), index }
    },
  }
}

const without = (lines: readonly TicketLine[], others: readonly Place[]) =>
  lines.filter(line => !others.some(other => isSamePlace(other, line)))

/** Sorts a basket's tickets, so that those whose type changed keep their position and new ones go last. */
function arranged(
  before: readonly TicketLine[],
  instead: readonly TicketLine[],
  lines: readonly TicketLine[],
): TicketLine[] {
  if (without(instead, lines).length > 0 || without(lines, instead).length > 0)
    return [...without(before, instead), ...lines]
  return before.map(line => lines.find(candidate => isSamePlace(candidate, line)) ?? line)
}
