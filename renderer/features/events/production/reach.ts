import type { Event } from '#shared/events/event'
import type { Scheduled } from '#shared/events/make-events'
import { productionOf } from '#shared/events/production-of'
import { type PriceChange, productionWords } from '#shared/events/productions'
import type { EventDraft, TicketDraft } from '../draft'
import { ticketFrom } from '../reading'
import { parted } from '../steps'

/** Specifies which other performances the form's changes apply to. */
export interface Reach {
  /** Whether to apply the text changes to all the other performances. */
  words: boolean
  /** Add the new tickets to performances that have unpriced places. */
  gaps: boolean
  prices: 'none' | 'later' | 'all' | 'chosen'
  chosen: string[]
}

export const usualReach: Reach = { words: true, gaps: true, prices: 'none', chosen: [] }

/** The performances of an event's production that have not started yet, earliest first. */
export const stillToCome = (event: Event, schedule: readonly Scheduled[], nowMs: number): Scheduled[] =>
  schedule.filter(one => productionOf(one) === productionOf(event) && Date.parse(one.start) > nowMs)

/** The ids of the performances in `others` that get the new prices of `event`. */
export function pricedBy({ prices, chosen }: Reach, event: Event, others: readonly Scheduled[]): string[] {
  const isReached = ({ eventId, start }: Scheduled) =>
    prices === 'all' ||
    (prices === 'later' && Date.parse(start) > Date.parse(event.start)) ||
    (prices === 'chosen' && chosen.includes(eventId))
  return others.filter(isReached).map(({ eventId }) => eventId)
}

/**
 * The form's changes that can also be applied to other performances. With `fillsGaps`, the `missing` tickets are returned
 * separately from the price changes.
 */
export function sharedChanges(seen: EventDraft, wanted: EventDraft, fillsGaps = false) {
  const [, kept] = parted(seen.tickets, wanted.tickets, ({ type }) => type)
  const words = changedTexts(productionWords.keyof().options, seen.details, wanted.details)
  const tickets = kept.flatMap(([before, after]) => {
    const texts = changedTexts(['name', 'note'], before, after)
    return Object.keys(texts).length > 0 ? [{ type: after.type, ...texts }] : []
  })
  const prices = kept.flatMap(([before, after]): PriceChange[] => {
    const { type } = after
    const [was, is] = [ticketFrom(before, seen).prices, ticketFrom(after, wanted).prices]
    const [gone, both, added] = parted(was, is, ({ priceType }) => priceType)
    const changed = both.flatMap(([old, price]) => (old.priceMinor === price.priceMinor ? [] : price))
    // A ticket type's last price cannot be removed, so removals come last.
    return [
      ...[...added, ...changed].map(price => ({ type, priceType: price.priceType, price })),
      ...gone.map(({ priceType }) => ({ type, priceType })),
    ]
  })
  const missing = fillsGaps ? gapFillers(seen, wanted) : []
  const newTickets = newTicketsOf(seen, wanted).filter(one => !missing.some(({ type }) => type === one.type))
  const hasTexts = Object.keys(words).length + tickets.length > 0
  return {
    words,
    tickets,
    prices,
    missing,
    newTickets,
    hasTexts,
    hasPrices: prices.length + newTickets.length > 0,
  }
}

/** The form's new tickets for places that previously had no ticket. */
export function gapFillers(seen: EventDraft, wanted: EventDraft): NewTickets {
  const placesOf = ({ sells }: Pick<TicketDraft, 'sells'>) =>
    sells?.by === 'zones' ? sells.zones : [sells?.areaId]
  const priced = new Set(seen.tickets.flatMap(placesOf))
  return newTicketsOf(seen, wanted).filter(ticket => !placesOf(ticket).some(id => priced.has(id)))
}

type NewTickets = ReturnType<typeof ticketFrom>[]

function newTicketsOf(seen: EventDraft, wanted: EventDraft): NewTickets {
  const [, , fresh] = parted(seen.tickets, wanted.tickets, ({ type }) => type)
  // A pass's days are specific to one performance.
  return fresh.filter(one => one.sells && !one.validOn).map(one => ticketFrom(one, wanted))
}

function changedTexts<Field extends string>(
  fields: readonly Field[],
  seen: Record<Field, string>,
  wanted: Record<Field, string>,
): Partial<Record<Field, string>> {
  const changed: Partial<Record<Field, string>> = {}
  for (const field of fields)
    if (seen[field].trim() !== wanted[field].trim()) changed[field] = wanted[field].trim()
  return changed
}
