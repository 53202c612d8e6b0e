import { windowSeller } from '#shared/audience/seller'
import { newId } from '#shared/base/ids'
import { isRefusal, Refusal } from '#shared/contract/refusals'
import type { Input } from '#shared/contract/service'
import { venueCharges } from '../../data/replica'
import { onceSwitchedOn } from '../settings'
import { customerOf } from './accounts'
import type { KioskBaskets } from './baskets'
import { cancel, isPlainReservation, orderByCard, orderByCode, shownOrder } from './orders'
import type { KioskDependencies } from './parts'
import { confirmByMail } from './purchases'
import { sellerOf } from './seller'
import type { KioskServing } from './serving'
import { shownBasket } from './shown'
import { slowed } from './slowed'
import type { Visit } from './visit'

/** The selling services shared by all kiosk customers. They are opened on first use, along with the unattended terminal. */
export interface KioskShop {
  baskets: KioskBaskets
  serving: KioskServing
}

/** One customer's operations on places and orders. */
export function createBoxOffice(parts: KioskDependencies, visit: Visit, shop: () => Promise<KioskShop>) {
  const byCode = (codes: string[]) =>
    slowed(parts, visit, { of: 'code', counts: 'refused' }, () => orderByCode(parts, codes))

  /**
   * Order numbers are sequential, so guesses are throttled: both many card digits for one order, and the same digits for
   * many orders.
   */
  function byCard(number: string, lastFour: string) {
    const guess = { of: 'card', counts: 'refused' } as const
    return slowed(parts, visit, { ...guess, about: 'of any order' }, () =>
      slowed(parts, visit, { ...guess, about: number.toUpperCase() }, () =>
        orderByCard(parts, number, lastFour),
      ),
    )
  }

  /** A basket whose order was abandoned can never be sold, so release it and let the customer choose again. */
  async function unlessAbandoned(error: unknown): Promise<never> {
    if (isRefusal(error, 'ORDER_ABANDONED')) await (await shop()).baskets.release(visit)
    throw error
  }

  return {
    choose: ({ wanted }: Input<'audience', 'choose'>) =>
      // Use a new id each time, because two identical requests are separate calls if a different request came between
      // them.
      visit.inTurn(newId(), async () => {
        const { baskets } = await shop()
        await baskets.choose(visit, wanted)
        const basket = baskets.of(visit)
        return { basket: basket && shownBasket(basket, venueCharges(parts.replica.state)) }
      }),

    buy: ({ orderId, language }: Input<'audience', 'buy'>) =>
      visit.once(`buy ${orderId}`, async () => {
        const { baskets, serving } = await shop()
        const basket = baskets.required(visit, orderId)
        const served = await serving.buy(visit, basket, language).catch(unlessAbandoned)
        visit.set({ basket: undefined })
        if (served.is !== 'not-paid') return served
        const wanted = basket.lines.map(({ eventId, areaId, slot, ticketType, priceType }) => {
          return { pick: 'slot' as const, eventId, areaId, slot, ticketType, priceType }
        })
        await baskets.choose(visit, wanted).catch((error: unknown) => {
          if (!isRefusal(error)) throw error
        })
        return served
      }),

    reserve: (request: Input<'audience', 'reserve'>) =>
      visit.once(`reserve ${request.orderId}`, async () => {
        const email = request.guest?.email
        const reserve = async () => (await shop()).baskets.reserve(visit, request).catch(unlessAbandoned)
        // Otherwise, reserving and cancelling in turn would send any number of emails to strangers.
        const order = await (email
          ? slowed(parts, visit, { of: 'guest', counts: 'all' }, reserve)
          : reserve())
        const shown = shownOrder(parts, order)
        const hasSlip = visit.origin.at === 'foyer' && (await parts.paper.printReservation(order, shown.code))
        return { ...shown, hasSlip, mailedTo: await confirmByMail(parts, order, email) }
      }),

    adopt: ({ codes }: Input<'audience', 'adopt'>) =>
      visit.inTurn(`adopt ${codes}`, async () => {
        const { username: buyer } = customerOf(visit)
        const order = await byCode(codes)
        if (order.buyer || order.seller !== windowSeller || !isPlainReservation(order))
          return { isOwn: order.buyer === buyer }
        const { selling } = await parts.unattended()
        const step = { orderId: order.orderId, operationId: newId(), buyer }
        const adopt = onceSwitchedOn(parts.settings, selling.adoptReservation)
        await confirmByMail(parts, await adopt(sellerOf(parts), step))
        return { isOwn: true }
      }),

    find: ({ codes }: Input<'audience', 'find'>) =>
      visit.inTurn(`find ${codes}`, async () => shownOrder(parts, await byCode(codes))),

    collect: ({ codes }: Input<'audience', 'collect'>) =>
      visit.inTurn(`collect ${codes}`, async () => {
        const order = await byCode(codes)
        return (await shop()).serving.collect(visit, order)
      }),

    collectByCard: ({ number, cardLastFour }: Input<'audience', 'collectByCard'>) =>
      visit.inTurn(`collect ${number} ${cardLastFour}`, async () => {
        // Four digits are secure enough only where they must be typed by hand.
        if (visit.origin.at !== 'foyer') throw new Refusal('WINDOW_CANNOT', { why: 'no-paper' })
        const order = await byCard(number, cardLastFour)
        return (await shop()).serving.collect(visit, order)
      }),

    cancel: ({ codes }: Input<'audience', 'cancel'>) =>
      visit.inTurn(`cancel ${codes}`, async () => {
        const order = await cancel(parts, await byCode(codes))
        // The page shows how many places the customer has reserved.
        visit.set({})
        return shownOrder(parts, order)
      }),
  }
}
