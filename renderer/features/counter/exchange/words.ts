import { usualWayBack } from '#shared/domain/way-back'
import { inCash } from '../../../stores/terminal'
import type { Bill } from '../../../till/rules/bill'
import { exchangeText } from '../../../ui/text'
import { exchangeNow } from '.'

/** The label of an exchange's total. */
export function sumName({ totalMinor, ticketCount }: Bill): string {
  if (ticketCount === 0) return exchangeText.due
  return totalMinor > 0 ? exchangeText.due : totalMinor < 0 ? exchangeText.goesBack : exchangeText.nothingDue
}

/** What Enter does where nothing is due. */
export function whatExchangeDoes({ totalMinor, currency = '' }: Bill): string {
  const order = exchangeNow()?.order
  if (totalMinor === 0 || !order) return exchangeText.exchangeNow
  const { method } = usualWayBack(order)
  return exchangeText.gives(method === 'cash' ? inCash(-totalMinor, currency) : -totalMinor, currency, method)
}
