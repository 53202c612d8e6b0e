import { navigate } from 'wouter/use-hash-location'
import { accessFirst, wheelchairsIn } from '#shared/halls/access'
import { mustChooseRefund } from '#shared/orders/payment-methods'
import {
  type ExchangeInProgress,
  type ExchangeSettlement,
  exchangeInForce,
} from '../../../sale/exchange/exchange-store'
import { currentBasket, currentBill, exchanging, notify, useExchange, useTill } from '../../../sale/page-till'
import { stillWanted } from '../../../sale/rules/exchange-bill'
import { inCash } from '../../../stores/terminal'
import { confirmIfNeeded } from '../../../ui/confirm-prompt'
import { keysWaitFor } from '../../../ui/next-screen'
import { orderPath } from '../../../ui/paths'
import { exchangeText } from '../../../ui/text'
import { clearDigits } from '../desk'
import { canTender } from '../tender/can-tender'

/** The exchange currently in progress at this counter. */
export const exchangeNow = (): ExchangeInProgress | undefined => exchangeInForce(useExchange.getState())

/** `exchangeNow` as a hook. */
export const useExchangeNow = (): ExchangeInProgress | undefined => useExchange(exchangeInForce)

/** Asks for confirmation once before exchanging for fewer tickets, because a slip could cost a customer their seat. */
function isMeant(again: () => void): boolean {
  const { exchange, ticketCount } = currentBill()
  const { length } = exchange?.given ?? []
  if (ticketCount >= length) return true
  const label = exchangeText.fewerDo(length, ticketCount)
  notify({
    tone: 'warn',
    ...exchangeText.fewer(length, ticketCount),
    remedy: { does: 'settle-exchange', settle: again, label },
  })
  return false
}

/** How many of the old tickets' wheelchair spaces have no replacement yet. Zero outside an exchange. */
export const spacesMissing = (): number =>
  Math.max(0, wheelchairsIn(currentBill().exchange?.given) - wheelchairsIn(currentBasket()?.lines))

/** Completes the exchange with the given payments or refund method. Asks before giving up a wheelchair space. */
export function settleExchange(settlement: Partial<ExchangeSettlement>, isSure = false): void {
  const exchange = exchangeNow()
  if (!exchange || currentBill().ticketCount === 0 || !canTender()) return
  if (!isSure && !isMeant(() => settleExchange(settlement, true))) return
  const missing = spacesMissing()
  confirmIfNeeded(missing > 0 && exchangeText.givesUpSpaces(missing), () => {
    // The hold may have expired while the question was open.
    if (!canTender()) return
    clearDigits()
    const settled = exchanging.settle({ payments: [], ...settlement })
    if (exchange.isReserved) keysWaitFor(settled.then(() => exchangeNow() === undefined))
  })
}

/** Completes the exchange, with the difference paid in cash. */
export function exchangeForCash(tenderedMinor: number): void {
  const { totalMinor: amountMinor, currency } = currentBill()
  if (tenderedMinor >= inCash(amountMinor, currency))
    settleExchange({ payments: [{ method: 'cash', amountMinor, tenderedMinor }] })
}

/** Charges the difference to a card, or refunds it to a card. */
export function exchangeByCard(): void {
  const { totalMinor: amountMinor } = currentBill()
  if (amountMinor > 0) settleExchange({ payments: [{ method: 'card', amountMinor }] })
  else settleExchange({ to: { method: 'card' } })
}

/** Whether a refund is due and the original payment method is unknown. */
export function mustChooseWayBack(): boolean {
  const { order } = exchangeNow() ?? {}
  return order !== undefined && mustChooseRefund(order.payments) && currentBill().totalMinor < 0
}

/** Completes an exchange with nothing to pay. Any difference is refunded to the original payment method, if known. */
export function exchangeAndGiveBack(): void {
  if (!mustChooseWayBack()) {
    settleExchange({})
    return
  }
  const settle = () => settleExchange({ to: { method: 'cash' } })
  notify({
    tone: 'warn',
    ...exchangeText.whichWay,
    remedy: { does: 'settle-exchange', settle, label: exchangeText.backInCash },
  })
}

/** Leaves the exchange and opens the order's page, unless the counter is showing cash to return. */
export function leaveExchange(): void {
  const { exchange } = useExchange.getState()
  if (!exchange) return
  exchanging.leave()
  if (!useExchange.getState().exchange && !exchange.inHand) navigate(orderPath(exchange.orderId))
}

/** The price types of the old tickets that have no replacement yet. */
export function stillWantedNow(): string[] {
  const { exchange, groups } = currentBill()
  const taken = groups.flatMap(({ lines }) =>
    lines.map(line =>
      line.kind === 'seat'
        ? { priceType: line.seat.priceType, count: 1 }
        : { priceType: line.of.priceType, count: line.count },
    ),
  )
  const given = accessFirst(exchange?.given ?? [], line => line.seatKind)
  return stillWanted(given, taken)
}

/**
 * The price type for the next seat that is clicked, so that a child ticket is exchanged for a child ticket. Undefined
 * outside an exchange.
 */
export function wantedNext(): string | undefined {
  const { asked } = useTill.getState()
  const coming = asked.filter(({ doing, answered }) => doing === 'hold' && !answered)
  return stillWantedNow()[coming.length]
}
