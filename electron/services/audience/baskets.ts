import { bulkhead } from 'cockatiel'
import { reservedUntilMs } from '#shared/audience/reserved-until'
import { knownLanguage } from '#shared/base/language'
import type { Input } from '#shared/contract/service'
import type { Order } from '#shared/orders/order'
import { audienceRulesOf, venueOf } from '../../data/replica'
import { isUnanswered } from '../../terminal/refusing'
import type { Unattended } from '../selling'
import { createLimits } from './limits'
import type { KioskDependencies } from './parts'
import { keepReservations } from './reservations'
import { sellerOf } from './seller'
import type { Visit } from './visit'
import { visitBaskets } from './visit-baskets'

export type KioskBaskets = Awaited<ReturnType<typeof openBaskets>>

/** Kiosk customers' baskets, and the reservations made from them. */
export async function openBaskets(
  parts: KioskDependencies,
  terminal: Unattended,
  visits: ReadonlySet<Visit>,
) {
  const { replica, clock, signal } = parts
  const { selling } = terminal
  const reservations = await keepReservations(parts, terminal)
  const limits = createLimits(parts, visits, reservations)
  const baskets = visitBaskets(selling, { seller: () => sellerOf(parts), check: limits.toHold })
  /** One reservation at a time, so that two connections cannot both take the last places under a limit. */
  const reserving = bulkhead(1, Number.MAX_SAFE_INTEGER)

  /** A basket can also expire, or be released by a supervisor. */
  async function followEnds() {
    for await (const _ of selling.till.follow(undefined, signal))
      for (const visit of visits)
        if (visit.state.basket && !baskets.isChoosing(visit) && !baskets.of(visit))
          visit.set({ basket: undefined })
  }
  void followEnds()

  return {
    ...baskets,
    reservedBy: (visit: Visit): number => reservations.placesOf(visit.names),
    reserve: (visit: Visit, { orderId, language, guest }: Input<'audience', 'reserve'>): Promise<Order> =>
      reserving.execute(async () => {
        const { basketId, lines } = baskets.required(visit, orderId)
        limits.toReserve(visit, visit.state.basket?.wanted ?? [])
        const venue = { ...venueOf(replica.state), rules: audienceRulesOf(replica.state) }
        const untilMs = reservedUntilMs(venue, lines, clock.now())
        const request = {
          basketId,
          orderId,
          ...whose(visit, language),
          customerName: guest?.name,
          until: new Date(untilMs).toISOString(),
        }
        const { names } = visit
        const { order } = await selling.reserve(sellerOf(parts), request).catch((error: unknown) => {
          if (isUnanswered(error)) reservations.findOut(orderId, names)
          throw error
        })
        reservations.note(order, names)
        visit.set({ basket: undefined })
        return order
      }),
  }
}

/** The buyer and their language. */
export const whose = ({ state: { customer } }: Visit, language: string | undefined) => ({
  buyer: customer?.username,
  language: knownLanguage(language ?? customer?.profile.language),
})
