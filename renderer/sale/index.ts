import type { TerminalClient } from '#shared/contract/index'
import { needsApproval } from '../stores/approvals'
import type { DisplayedBasket } from '../stores/baskets'
import { useBaskets } from '../stores/baskets'
import { noteCardRefund } from '../stores/card-refunds'
import { untilNextTry } from '../stores/next-try'
import { useTerminal } from '../stores/terminal'
import { venueNow } from '../ui/dates'
import { createUndoing } from './after-sale/undo'
import { createBasketActs } from './basket/basket-acts'
import { createPlaces } from './basket/places'
import { createQuotes, createQuoting } from './basket/quotes'
import { createRepricing } from './basket/repricing'
import { basketShown, whenHeld } from './basket/when-shown'
import {
  createExchangeStore,
  type ExchangeInProgress,
  exchangeInForce,
  givenLines,
} from './exchange/exchange-store'
import { createExchanging } from './exchange/exchanging'
import { createOutcomes } from './outcomes'
import { createCardDevice } from './payment/card-device'
import { createDevicePayments } from './payment/device'
import { createDrivenDevice } from './payment/device-driven'
import { createPayments } from './payment/payments'
import { createPrompts } from './prompts'
import { type Bill, billOf, type Pricing } from './rules/bill'
import { exchangeBill } from './rules/exchange-bill'
import { noticeOf } from './rules/notices'
import { shownInventory } from './shown-inventory'
import type { TillMemory } from './till-store'
import { createTillStore, termsOf } from './till-store'

/**
 * Creates a till, which manages one customer's basket, payment, exchange and undo. It renders nothing, and does not
 * subscribe to any feeds until it is passed to `followTerminal`.
 * @param memory the storage that preserves the till across a page reload. Each till needs its own.
 */
export function createTill({ selling, baskets, orders, cardTerminal }: TerminalClient, memory: TillMemory) {
  const till = createTillStore(memory)
  const exchanges = createExchangeStore(memory)
  const quotes = createQuotes()
  const prompts = createPrompts()
  const outcomes = createOutcomes({
    orders,
    now: venueNow,
    wait: untilNextTry,
    onStep: noteCardRefund,
    // If the call fails, the notice stays until a cashier dismisses it.
    onShown: operationId => void selling.told({ ids: [operationId] }).catch(() => {}),
  })
  const basket = (): DisplayedBasket | undefined =>
    useBaskets.getState().byId.get(till.getState().basketId ?? '')
  const pricing = (): Pricing => ({
    charges: useTerminal.getState().welcome?.charges ?? {},
    discounts: quotes.getState().quote?.discounts ?? [],
    goods: till.getState().goods,
    ...termsOf(till.getState()),
  })
  const tell = (failure: unknown) => prompts.notify(noticeOf({ failure, lines: [] }))
  const parts = {
    ...prompts,
    ...shownInventory,
    till,
    selling,
    baskets,
    orders,
    outcomes,
    basket,
    whenHeld,
    now: venueNow,
  }

  const basketActs = createBasketActs(parts)
  const drivenDevice = createDrivenDevice(cardTerminal, untilNextTry)
  const cardDevice = createCardDevice(
    () =>
      (!drivenDevice.useRefused.getState().isByHand && useTerminal.getState().welcome?.cardDevice) ||
      'manual',
    drivenDevice,
  )
  const devicePayments = createDevicePayments({ ...parts, device: () => cardDevice })
  const resumable = {
    devicePayments,
    payments: createPayments({ ...parts, pricing, onAtDevice: devicePayments.begin }),
    undoing: createUndoing({ ...parts, onRefused: tell }),
    exchanging: createExchanging({
      ...parts,
      exchanges,
      extend: basketActs.extend,
      needsApproval: given => needsApproval('exchange', given),
    }),
  }
  return {
    ...prompts,
    ...resumable,
    useTill: till,
    useExchange: exchanges,
    useQuotes: quotes,
    outcomes,
    basketActs,
    cardDevice,
    drivenDevice,
    places: createPlaces({ ...parts, shown: basketShown }),
    quoting: createQuoting({ ...parts, quotes, onUnusable: tell }),
    repricing: createRepricing(parts),
    /** The basket that this till opened, from the terminal's feed. */
    currentBasket: basket,
    /** The current customer's items and totals. */
    currentBill: () =>
      inExchange(billOf(basket(), till.getState().picks, pricing()), exchangeInForce(exchanges.getState())),
    /** Resumes the operations that a page reload interrupted. */
    resumeTill() {
      for (const part of Object.values(resumable)) void part.resume()
    },
  }
}
export type TillController = ReturnType<typeof createTill>

/** During an exchange, offsets the bill against the order's returned tickets. */
export function inExchange(bill: Bill, exchange: ExchangeInProgress | undefined): Bill {
  const { charges } = useTerminal.getState().welcome ?? {}
  return exchange?.order ? exchangeBill(bill, exchange.order, givenLines(exchange), charges) : bill
}
