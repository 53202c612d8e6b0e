import { setTimeout as pause } from 'node:timers/promises'
import { newId } from '#shared/base/ids'
import type { Random } from '../../../services/demo/venue/random'
import { sharedNow } from '../../bench/clock'
import { programAt } from '../../testing/api-venue'
import type { ChaosKeyspace } from '../checker/world'
import { venue } from '../venue'
import type { ShopCall } from './history'
import type { RestoreTestTill } from './tills'

type ShopApiKey = { secret: string }

const orderEveryMs = 700
const tryRevokedEveryMs = 50

/** A web shop that orders through any running till. It repeats its calls, even those that got a response. */
export function openShop(
  key: ShopApiKey,
  tills: readonly RestoreTestTill[],
  world: ChaosKeyspace,
  random: Random,
) {
  const calls: (ShopCall & { body: unknown })[] = []
  let servedRevoked = 0
  let isOpen = true

  /** @returns undefined if there is no response */
  async function send(key: ShopApiKey, ...call: Parameters<ReturnType<typeof programAt>>) {
    const apis = tills.flatMap(till => till.api() ?? [])
    return apis.length === 0 ? undefined : programAt(random.pick(apis), key)(...call).catch(() => undefined)
  }

  /** @param seat a seat at the gala; by default, the call is for a standing ticket at the matinee */
  function callFor(seat?: { areaId: string; slot: number }): (typeof calls)[number] {
    const { eventId } = seat ? venue : venue.second
    const ticketType = seat ? venue.hall.ticketTypes[0] : venue.second.floor.ticketType
    const prices = world.get(`ticket:${eventId}:${ticketType}`)?.value.prices as { priceMinor: number }[]
    const idempotencyKey = newId()
    const body = {
      tickets: [{ eventId, ticketType, priceType: 'adult', ...(seat ?? { count: 1 }) }],
      payments: [{ method: 'card', amountMinor: prices[0]?.priceMinor, reference: idempotencyKey }],
    }
    return { idempotencyKey, body, orderIds: new Set() }
  }

  function newCall(call = callFor()) {
    calls.push(call)
    return call
  }

  async function order(call: (typeof calls)[number]): Promise<void> {
    const sentAt = sharedNow()
    const answer = await send(key, 'POST /orders', call.body, call.idempotencyKey)
    if (answer?.status !== 200) return
    call.orderIds.add(answer.body.orderId)
    call.confirmedAt = sentAt
  }

  async function keep(everyMs: number, work: () => Promise<void>): Promise<void> {
    for (; isOpen; await pause(everyMs)) await work()
  }
  const ordering = keep(orderEveryMs, () =>
    order(calls.length > 0 && random.next() < 0.4 ? random.pick(calls.slice(-5)) : newCall()),
  )

  async function close(): Promise<void> {
    isOpen = false
    await ordering
  }

  return {
    calls,
    servedRevoked: () => servedRevoked,
    async repeatAnswered(): Promise<void> {
      for (const call of calls.filter(({ orderIds }) => orderIds.size > 0)) await order(call)
    },
    /** Orders a seat in the middle of the hall, which the tills rarely want. The call is not repeated until `resume`. */
    async orderSeat() {
      const seat = { areaId: venue.hall.areaId, slot: 200 + random.below(100) }
      const call = callFor(seat)
      await order(call)
      return {
        /** Orders the same seat for another customer, so that the first order cannot be recovered. */
        sellAgain: () => order(newCall(callFor(seat))),
        resume: () => void newCall(call),
      }
    },
    /** Starts a second client that keeps calling with this revoked key. */
    goOnWithRevoked(revoked: ShopApiKey): void {
      void keep(tryRevokedEveryMs, async () => {
        if ((await send(revoked, 'GET /events'))?.status === 200) servedRevoked++
      })
    },
    close,
    [Symbol.asyncDispose]: close,
  }
}
export type ChaosShop = ReturnType<typeof openShop>
