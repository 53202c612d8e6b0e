import { Refusal } from '#shared/contract/refusals'
import type { Clock } from '../../platform/clock'

/** A number of seats for each performance. */
export type SeatCounts = ReadonlyMap<string, number>

/** What the waiting room needs to know about the shop. `device` is a visitor's network address. */
export interface Shop<Visitor extends { device: string }> {
  /** The seats in a visitor's basket. */
  basketOf(visitor: Visitor): SeatCounts
  /** The seats of the visitor's orders that are still unpaid. */
  unpaidOf(visitor: Visitor): SeatCounts[]
  /** How many of a performance's seats may be unpaid at once. */
  shareOf(eventId: string): number
  /** How many of a performance's seats are available. */
  leftOf(eventId: string): number
  /** The most seats that one basket can have. */
  basketAtMost(): number
  /** How many holds and orders the till is working on. */
  working(): number
}

/** Stripe accepts 25 requests a second for one endpoint, and a till has a cashier to serve. */
const admissionsPerSecond = 20
/** If the till falls behind, visitors wait in the queue, where they see their position, rather than for a response. */
const workingAtMost = 8
const admitEveryMs = 100
/** An admitted visitor has this long to choose the seats. */
const passMs = 30_000
/** Someone who has not asked for `awayMs` is overtaken, but keeps their place until `goneMs`. Phones pause hidden pages. */
const absence = { awayMs: 5_000, goneMs: 5 * 60_000 }
const answerWithinMs = 8_000
const waitingAtMost = { ofOne: 1_000, ofAll: 10_000 }

interface Place {
  wanted: SeatCounts
  seenMs: number
  /** The calls of `wait` that have not been answered yet. */
  listeners: Set<() => void>
}

/**
 * Lets visitors take seats in order of arrival, within two limits: the pace at which the shop can serve them, and the
 * share of each performance that may be unpaid.
 *
 * Each address may hold one full basket. Whatever addresses hold beyond that comes out of half the share, so a crowd
 * behind one address gets in, but filling the other half takes an address for each basket.
 */
export function createWaitingRoom<Visitor extends { device: string }>(clock: Clock, shop: Shop<Visitor>) {
  const queue = new Map<Visitor, Place>()
  /** The visitors who may have unpaid seats, with their pass if it has not been used yet. */
  const admitted = new Map<Visitor, { seats: SeatCounts; untilMs: number } | undefined>()
  let credit = { admissions: admissionsPerSecond, atMs: clock.monotonic() }
  let stopTimer: (() => void) | undefined

  function allowanceOf(visitor: Visitor): SeatCounts {
    const pass = admitted.get(visitor)
    const basket = shop.basketOf(visitor)
    if (!pass || pass.untilMs <= clock.monotonic()) return basket
    return new Map([
      ...basket,
      ...[...pass.seats].filter(([eventId, count]) => count > (basket.get(eventId) ?? 0)),
    ])
  }

  /** The seats that a visitor wants beyond those that they have or were admitted for. */
  function extraOf(visitor: Visitor, wanted: SeatCounts): [string, number][] {
    const allowance = allowanceOf(visitor)
    return [...wanted].flatMap(([eventId, count]) => {
      const extra = count - (allowance.get(eventId) ?? 0)
      return extra > 0 ? [[eventId, extra]] : []
    })
  }

  function givePass(visitor: Visitor, seats: SeatCounts): void {
    admitted.set(visitor, { seats, untilMs: clock.monotonic() + passMs })
  }

  function admit(): void {
    const nowMs = clock.monotonic()
    const earned = ((nowMs - credit.atMs) / 1_000) * admissionsPerSecond
    credit = { admissions: Math.min(admissionsPerSecond, credit.admissions + earned), atMs: nowMs }
    const unpaid = new Tally(shop.basketAtMost())
    for (const visitor of admitted.keys()) {
      const seats = [allowanceOf(visitor), ...shop.unpaidOf(visitor)].flatMap(counts => [...counts])
      if (seats.length === 0) admitted.delete(visitor)
      unpaid.add(visitor.device, seats)
    }
    const [shareOf, leftOf] = [remembered(shop.shareOf), remembered(shop.leftOf)]
    const full = new Set<string>()
    let capacity = workingAtMost - shop.working()
    for (const [visitor, place] of queue) {
      const silentMs = place.listeners.size > 0 ? 0 : nowMs - place.seenMs
      if (silentMs > absence.goneMs) queue.delete(visitor)
      if (silentMs > absence.awayMs) continue
      const extra = extraOf(visitor, place.wanted)
      // There is nothing left to wait for, and the visitor should be told.
      if (extra.some(([eventId, count]) => leftOf(eventId) < count)) leave(visitor)
      if (!queue.has(visitor) || credit.admissions < 1 || capacity < 1) continue
      if (
        extra.some(
          ([eventId, count]) => unpaid.crowdedWith(eventId, visitor.device, count) > shareOf(eventId) / 2,
        )
      )
        continue
      const over = extra.filter(
        ([eventId, count]) => full.has(eventId) || unpaid.total(eventId) + count > shareOf(eventId),
      )
      // Smaller parties must not overtake a larger one for ever.
      for (const [eventId] of over) full.add(eventId)
      if (over.length > 0) continue
      credit.admissions--
      capacity--
      unpaid.add(visitor.device, extra)
      givePass(visitor, place.wanted)
      leave(visitor)
    }
    stopTimer?.()
    stopTimer = queue.size > 0 ? clock.after(admitEveryMs, admit) : undefined
  }

  function leave(visitor: Visitor): void {
    const place = queue.get(visitor)
    queue.delete(visitor)
    for (const answer of place?.listeners ?? []) answer()
  }

  /** Counts only those ahead who want one of the same performances. Undefined if the visitor is not waiting. */
  function positionOf(visitor: Visitor): number | undefined {
    const eventIds = [...(queue.get(visitor)?.wanted.keys() ?? [])]
    let position = 1
    for (const [other, { wanted }] of eventIds.length > 0 ? queue : []) {
      if (other === visitor) return position
      if (eventIds.some(eventId => wanted.has(eventId))) position++
    }
    return undefined
  }

  return {
    /**
     * Asks whether the visitor's basket may have these seats. A visitor who is already waiting keeps their place.
     * @returns the visitor's position, or undefined if they need not wait @throws Refusal `TOO_MANY_TRIES`
     */
    ask(visitor: Visitor, wanted: SeatCounts): number | undefined {
      if (extraOf(visitor, wanted).length === 0) return void leave(visitor)
      const place = queue.get(visitor)
      const ofAddress = () => [...queue.keys()].filter(({ device }) => device === visitor.device).length
      const isCrowded =
        queue.size >= waitingAtMost.ofOne &&
        (queue.size >= waitingAtMost.ofAll || ofAddress() >= waitingAtMost.ofOne)
      if (!place && isCrowded) throw new Refusal('TOO_MANY_TRIES', { retryAfterMs: 60_000 })
      queue.set(visitor, { wanted, seenMs: clock.monotonic(), listeners: place?.listeners ?? new Set() })
      // A long queue moves with the timer, so that a rush of arrivals costs little.
      if (queue.size < admissionsPerSecond || !stopTimer) admit()
      return positionOf(visitor)
    },

    /** Resolves when the visitor has left the queue, or after some seconds with their position. */
    async wait(visitor: Visitor, signal: AbortSignal | undefined): Promise<number | undefined> {
      const listeners = queue.get(visitor)?.listeners
      if (!listeners) return undefined
      const { promise, answer, stop } = answered(clock, signal)
      listeners.add(answer)
      await promise
      stop()
      listeners.delete(answer)
      const place = queue.get(visitor)
      if (place) place.seenMs = clock.monotonic()
      return positionOf(visitor)
    },

    /** Keeps counting these seats for the visitor, wherever they are, until `endPass`. */
    givePass,
    /** Call this once the seats are in the basket. After a failure, the pass lets the visitor choose other seats. */
    endPass: (visitor: Visitor): void => void admitted.set(visitor, undefined),
    isWaitedFor: (eventId: string): boolean => [...queue.values()].some(({ wanted }) => wanted.has(eventId)),
    has: (visitor: Visitor): boolean => queue.has(visitor) || admitted.has(visitor),
    close: () => stopTimer?.(),
  }
}

function answered(clock: Clock, signal: AbortSignal | undefined) {
  let answer = () => {}
  const promise = new Promise<void>(resolve => {
    answer = resolve
  })
  signal?.addEventListener('abort', answer, { once: true })
  return { promise, answer, stop: clock.after(answerWithinMs, answer) }
}

function remembered(read: (eventId: string) => number): (eventId: string) => number {
  const known = new Map<string, number>()
  return eventId => known.get(eventId) ?? (known.set(eventId, read(eventId)).get(eventId) as number)
}

/** The unpaid seats of each performance: in total, by address, and what addresses hold beyond one basket each. */
class Tally {
  readonly #events = new Map<string, { total: number; crowded: number; byAddress: Map<string, number> }>()

  constructor(readonly basketAtMost: number) {}

  total(eventId: string): number {
    return this.#events.get(eventId)?.total ?? 0
  }

  /** What addresses would hold beyond one basket each, or 0 if this address would still be within its own. */
  crowdedWith(eventId: string, address: string, count: number): number {
    const { crowded = 0, byAddress } = this.#events.get(eventId) ?? {}
    const beyond = Math.min(count, (byAddress?.get(address) ?? 0) + count - this.basketAtMost)
    return beyond > 0 ? crowded + beyond : 0
  }

  add(address: string, seats: Iterable<readonly [string, number]>): void {
    for (const [eventId, count] of seats) {
      const event = this.#events.get(eventId) ?? { total: 0, crowded: 0, byAddress: new Map() }
      this.#events.set(eventId, event)
      event.crowded = Math.max(event.crowded, this.crowdedWith(eventId, address, count))
      event.total += count
      event.byAddress.set(address, (event.byAddress.get(address) ?? 0) + count)
    }
  }
}
