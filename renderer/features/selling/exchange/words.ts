import { waysBack } from '#shared/orders/way-back'
import type { Bill } from '../../../sale/rules/bill'
import { inCash } from '../../../stores/terminal'
import { exchangeText } from '../../../ui/text'
import { exchangeNow, mustChooseWayBack } from '.'

/** The label of an exchange's total. */
export function sumName({ totalMinor, ticketCount, exchange }: Bill): string {
  if (exchange?.reservedMinor !== undefined) return exchangeText.reservation.nothingNow
  if (ticketCount === 0) return exchangeText.due
  return totalMinor > 0 ? exchangeText.due : totalMinor < 0 ? exchangeText.goesBack : exchangeText.nothingDue
}

/** How the difference is refunded. The method is undefined if the order was paid in several ways, or outside this system. */
export function wayBackOf({ totalMinor, currency = '' }: Bill) {
  const [first, second] = waysBack(exchangeNow()?.order ?? { payments: [], refunds: [] }, -totalMinor)
  const method = second || mustChooseWayBack() ? undefined : first?.to.method
  return { method, minor: method === 'cash' ? inCash(-totalMinor, currency) : -totalMinor }
}

/** The label for Enter when there is nothing to pay. */
export function whatExchangeDoes(bill: Bill): string {
  if (bill.exchange?.reservedMinor !== undefined) return exchangeText.reservation.does
  if (bill.totalMinor === 0) return exchangeText.exchangeNow
  if (mustChooseWayBack()) return exchangeText.asksWay
  const { method, minor } = wayBackOf(bill)
  return exchangeText.gives(minor, bill.currency ?? '', method)
}
