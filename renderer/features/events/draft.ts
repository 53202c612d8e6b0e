import { instantAt } from '#shared/base/local-time'
import type { Inventory } from '#shared/events/contract'
import type { PlanVersionId, PriceKind } from '#shared/events/event'
import { detailsOf, type EventField, freeId } from '#shared/events/event-details'
import type { EventChoices } from '#shared/events/make-events'
import { placeCount } from '#shared/events/place-count'
import { amountText, commonText } from '../../ui/text'
import { byField, fieldKinds } from './field-kinds'

/** An area in the event form. A seated area gets its other properties from its section. */
export interface AreaDraft {
  areaId: string
  kind: 'general-admission' | 'seated'
  name: string
  /** The raw input. */
  capacity: string
}

export type SellsDraft = { by: 'area'; areaId: string } | { by: 'zones'; zones: string[] }

export interface TicketDraft {
  type: string
  name: string
  note: string
  validOn?: string[] | undefined
  sells: SellsDraft | undefined
  /** The prices as typed, keyed by price type. A price type that is left empty is not offered. */
  prices: Record<string, string>
  /** The limit per order, as typed. Empty means unlimited. */
  limit: string
}

/** The event form's values as typed, with times in the venue's time zone. */
export interface EventDraft {
  details: Record<EventField, string>
  plan?: PlanVersionId | undefined
  /** Excludes the plan's sections, since an event always has all of them. */
  areas: AreaDraft[]
  /** The price types that the tickets can use. */
  columns: PriceKind[]
  tickets: TicketDraft[]
  /** The tickets for previously selected halls, latest first. Reselecting a hall restores its prices. */
  formerTickets?: TicketDraft[]
}

/** The initial number of price types in a new event's form. */
const columnsAtFirst = 3

/** The initial draft of a new event: a standing area with one ticket. */
export function emptyDraft(choices: EventChoices): EventDraft {
  const columns = choices.priceTypes.slice(0, columnsAtFirst)
  const area = {
    areaId: 'floor',
    kind: 'general-admission' as const,
    name: commonText.firstNames.area,
    capacity: '',
  }
  return {
    details: { ...byField(() => ''), currency: choices.currency },
    areas: [area],
    columns,
    tickets: [
      {
        ...blankTicket([]),
        name: commonText.firstNames.ticket,
        type: 'standing',
        sells: { by: 'area', areaId: 'floor' },
      },
    ],
  }
}

/** The draft of an existing event. */
export function draftOf({ event, areas, ticketTypes }: Inventory, timeZone: string): EventDraft {
  const details = detailsOf(event)
  const { plan } = event
  const columns = new Map<string, PriceKind>()
  for (const { prices } of ticketTypes)
    for (const { priceType, name, party, fromCount } of prices)
      if (!columns.has(priceType)) columns.set(priceType, { priceType, name, party, fromCount })
  return {
    details: byField(field => fieldKinds[field].typed(details[field], timeZone, event.start)),
    plan: plan && { hallId: plan.hallId, layoutId: plan.layoutId, version: plan.version },
    areas: areas
      .filter(({ area }) => !plan || area.kind !== 'seated')
      .map(({ area }) => ({
        areaId: area.areaId,
        kind: area.kind,
        name: area.name,
        capacity: String(placeCount(area)),
      })),
    columns: [...columns.values()],
    tickets: ticketTypes.map(({ type, name, note = '', validOn, sells, prices, limits }) => ({
      type,
      name,
      note,
      validOn,
      sells: sells.by === 'area' ? { by: 'area', areaId: sells.areaId } : { by: 'zones', zones: sells.zones },
      prices: Object.fromEntries(
        prices.map(({ priceType, priceMinor }) => [priceType, amountText(priceMinor, event.currency)]),
      ),
      limit: limits.perOrder === undefined ? '' : String(limits.perOrder),
    })),
  }
}

/** Copies the draft for another event, without the start time. Price types get their current names. */
export function copyOf(draft: EventDraft, { priceTypes }: EventChoices): EventDraft {
  const nameOf = ({ priceType, name }: PriceKind) =>
    priceTypes.find(one => one.priceType === priceType)?.name ?? name
  return {
    ...draft,
    columns: draft.columns.map(column => ({ ...column, name: nameOf(column) })),
    tickets: draft.tickets.map(ticket => ({ ...ticket, validOn: undefined })),
    details: { ...draft.details, start: '' },
  }
}

/** A new ticket type with an unused id. */
export function blankTicket(taken: readonly string[]): TicketDraft {
  const type = freeId('ticket', taken)
  return { type, name: '', note: '', sells: undefined, prices: {}, limit: '' }
}

/** A new standing area with an unused id. */
export function blankArea(taken: readonly AreaDraft[]): AreaDraft {
  const areaId = freeId(
    'area',
    taken.map(area => area.areaId),
  )
  return { areaId, kind: 'general-admission', name: '', capacity: '' }
}

/** Comparing JSON is safe, because the parts of a draft are plain data whose keys are always in the same order. */
export function saysTheSame(a: unknown, b: unknown): boolean {
  return JSON.stringify(a) === JSON.stringify(b)
}

/** The start of each day of an event that has an end time, for up to two months. Used for passes. Empty for a one-day event. */
export function daysOf(
  { start, end }: Pick<EventDraft['details'], 'start' | 'end'>,
  timeZone: string,
): string[] {
  if (instantAt(start, timeZone) === undefined || instantAt(end, timeZone) === undefined) return []
  const days = Array.from({ length: 62 }, (_, n) =>
    new Date(Date.parse(start.slice(0, 10)) + n * 86_400_000).toISOString().slice(0, 10),
  )
    .filter(day => day <= end)
    .flatMap(day => instantAt(`${day}T00:00`, timeZone) ?? [])
  return days.length > 1 ? days.map(ms => new Date(ms).toISOString()) : []
}
