import { typedMinor } from '#shared/base/money'
import type { PriceKind } from '#shared/events/event'
import { type EventDetails, eventDetails } from '#shared/events/event-details'
import type { NewArea, NewPrice, NewTicketType } from '#shared/events/make-events'
import { typedCount } from '../../ui/number-field'
import type { AreaDraft, EventDraft, TicketDraft } from './draft'
import { byField, fieldKinds, moment } from './field-kinds'

/** Converts a draft that passes `draftProblems` into an event's details. */
export function detailsFrom({ details }: EventDraft, timeZone: string): EventDetails {
  const start = moment.read(details.start, timeZone) ?? ''
  return eventDetails.parse(
    byField<unknown>(field => fieldKinds[field].read(details[field], timeZone, start)),
  )
}

export function areaFrom({ kind, areaId, name, capacity }: AreaDraft): NewArea {
  if (kind === 'seated') return { kind, sectionId: areaId }
  return { kind, areaId, name: name.trim(), capacity: typedCount(capacity) ?? 0 }
}

export function priceFrom({ priceType, name, party, fromCount }: PriceKind, priceMinor: number): NewPrice {
  return { priceType, name, priceMinor, ...(party && { party }), ...(fromCount && { fromCount }) }
}

export function ticketFrom(
  { type, name, note, validOn, sells, prices, limit }: TicketDraft,
  { columns, details: { currency } }: Pick<EventDraft, 'columns' | 'details'>,
): NewTicketType {
  if (!sells) throw new Error(`${name} sells nothing`)
  return {
    type,
    name: name.trim(),
    note: note.trim(),
    validOn,
    sells,
    prices: columns.flatMap(column => {
      const priceMinor = typedMinor(prices[column.priceType]?.trim() ?? '', currency)
      return priceMinor === undefined ? [] : [priceFrom(column, priceMinor)]
    }),
    perOrder: limit.trim() === '' ? null : (typedCount(limit) ?? null),
  }
}
