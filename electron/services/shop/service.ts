import { newId } from '#shared/base/ids'
import { isRefusal, Refusal } from '#shared/contract/refusals'
import { calendarOf } from '#shared/events/calendar'
import type { ShopInput, ShopOutput, ShopProcedure } from '#shared/shop/contract'
import { placeIn } from '../../data/replica'
import { instantOf } from '../../platform/clock'
import { requireListed } from '../audience'
import { openBaskets } from './baskets'
import { createCatalogue } from './catalogue'
import { createCheckout, type Guess } from './checkout'
import { createOrderPages } from './orders'
import { type Caller, isSelling, type ShopParts } from './parts'
import { createTries } from './tries'
import { createVisits, findCode, type ShopVisit } from './visits'

/** The implementation of `shopContract`. Browsing returns the same object for a second, so its encoding can be reused. */
export type ShopService = {
  [Name in ShopProcedure]: (
    input: ShopInput<Name>,
    caller: Caller,
  ) => ShopOutput<Name> | Promise<ShopOutput<Name>>
}

const guessPeriodMs = 10 * 60_000

/** @throws ClusterFailure */
export async function openShop(parts: ShopParts): Promise<ShopService> {
  const { replica, clock } = parts
  const { selling } = await parts.unattended()
  const catalogue = createCatalogue(parts)
  const baskets = await openBaskets(parts, selling, catalogue)
  const visits = createVisits(parts, baskets.isInUse)
  const orders = createOrderPages(parts, selling)
  const guesses = {
    ofVisit: createTries(clock, 8, guessPeriodMs),
    ofAddress: createTries(clock, 40, guessPeriodMs),
  }

  /** A guess is counted before it is checked, so that many at once gain nothing. */
  const guess: Guess = async (visit, work) => {
    const undo = [guesses.ofVisit.take(visit.stranger), guesses.ofAddress.take(visit.device)]
    let isWrong = false
    try {
      return await work()
    } catch (error) {
      isWrong = isRefusal(error, 'CODE_NOT_ACCEPTED')
      throw error
    } finally {
      if (!isWrong) for (const takeBack of undo) takeBack()
    }
  }
  const checkout = createCheckout(parts, selling, baskets, guess)
  const codeOf = (caller: Caller) => findCode(replica.state, visits.find(caller)?.code)

  const shown = (visit: ShopVisit | undefined): ShopOutput<'visit'> => ({
    basket: visit && baskets.shown(visit),
    code: visit?.code,
    orders: [...(visit?.orders ?? [])]
      .map(([orderId, { token }]) => ({ orderId, token, isUnpaid: baskets.isUnpaid(orderId) }))
      .reverse(),
  })

  /** Two tabs share a visit, so its changes run one at a time. */
  function inTurn<T>(caller: Caller, work: (visit: ShopVisit) => Promise<T>): Promise<T> {
    if (!isSelling(parts)) throw new Refusal('SHOP_CLOSED', {})
    const visit = visits.open(caller)
    return visit.inTurn(newId(), () => work(visit))
  }

  return {
    venue: () => catalogue.venue(),
    legal: ({ page }) => catalogue.legal(page),
    programme: (_, caller) => catalogue.programme(codeOf(caller)),
    production: ({ productionId }, caller) => catalogue.production(productionId, codeOf(caller)),
    performance: ({ eventId }, caller) => catalogue.performance(eventId, codeOf(caller)),
    availability: ({ eventId }, caller) => catalogue.availability(eventId, codeOf(caller)),
    calendar({ eventId }) {
      const event = requireListed(parts, eventId)
      return { text: calendarOf([{ event, place: placeIn(replica.state, event) }], instantOf(clock)) }
    },

    visit: (_, caller) => shown(visits.find(caller)),
    async enterCode({ code }, caller) {
      const visit = visits.open(caller)
      visit.code = await guess(visit, async () => {
        const known = findCode(replica.state, code)
        if (!known) throw new Refusal('CODE_NOT_ACCEPTED', { index: 0 })
        return known.code
      })
      return shown(visit)
    },
    choose: ({ wanted }, caller) => inTurn(caller, visit => baskets.choose(visit, wanted)),
    async wait(_, caller) {
      const visit = visits.find(caller)
      const position = visit && (await baskets.wait(visit, caller.signal))
      return position ? { waiting: { position } } : {}
    },
    extend: (_, caller) => inTurn(caller, visit => baskets.extend(visit).then(() => shown(visit))),
    quote: (extras, caller) => inTurn(caller, visit => checkout.quote(visit, extras)),
    pay: (form, caller) => inTurn(caller, visit => checkout.pay(visit, caller, form)),

    order: ({ token }) => orders.order(token),
    release: ({ token }) => orders.release(token),
    ticketsPdf: ({ token }) => orders.ticketsPdf(token),
    sendTicketsAgain({ email }, caller) {
      orders.sendAgain(caller, email)
      return {}
    },
  }
}
