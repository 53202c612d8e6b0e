import type { Catalogue } from '#shared/languages/index'
import { reportsText } from '../../../ui/text/later'
import type { ReportSelection } from './asked'

/** Labels for the filters that narrow the page to one row of another report: `Seller mira`, `Fri 18–19`. */
export function narrowedTo(
  {
    seller,
    terminalId,
    method,
    extra,
    priceKey,
    weekday,
    hour,
    zone,
    priceName,
    playsOn,
    seat,
  }: ReportSelection,
  text: Catalogue['exportText']['filters']['narrowed'] = reportsText.filter.narrowed,
): string[] {
  return [
    seller !== undefined && text.seller(seller),
    terminalId !== undefined && text.terminal(terminalId),
    method !== undefined && text.method(method),
    extra !== undefined && text.extra(extra),
    priceKey !== undefined && text.price,
    zone !== undefined && text.zone(zone),
    priceName !== undefined && priceName,
    playsOn !== undefined && text.playsOn(playsOn),
    seat !== undefined && text.seat,
    hour !== undefined && text.hour(weekday, hour),
  ].filter(told => told !== false)
}
