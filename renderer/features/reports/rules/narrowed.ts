import type { Catalogue } from '#shared/languages/index'
import { reportsText } from '../../../ui/text/later'
import type { ReportSelection } from './asked'

type NarrowedText = Catalogue['exportText']['filters']['narrowed']

/** Labels for the filters that narrow the page to one row of another report: `Seller mira`, `Fri 18–19`. */
export function narrowedTo(
  asked: ReportSelection,
  text: NarrowedText = reportsText.filter.narrowed,
): string[] {
  const { seller, terminalId, method, extra, priceKey, weekday, hour, zone, priceName, playsOn, seat } = asked
  return [
    seller !== undefined && text.seller(seller),
    asked.channel !== undefined && text.channel(asked.channel),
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

/** The whole filter in words, for printouts and files. */
export function subjectOf(
  { event, ticket, days }: { event: string | undefined; ticket?: string | undefined; days: string },
  asked: ReportSelection,
  text?: NarrowedText,
): string {
  return [event, asked.eventType, ticket, ...narrowedTo(asked, text), days].filter(Boolean).join(' · ')
}
