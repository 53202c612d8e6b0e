import type { PlanVersionId } from '#shared/events/event'
import { freeId } from '#shared/events/event-details'
import type { EventChoices, PlanChoice } from '#shared/events/make-events'
import { isSameName } from '#shared/events/venue-lists'
import { eventsText } from '../../ui/text/later'
import {
  type AreaDraft,
  blankTicket,
  type EventDraft,
  emptyDraft,
  type SellsDraft,
  type TicketDraft,
} from './draft'

export type EventLayoutId = Pick<PlanVersionId, 'hallId' | 'layoutId'>

export const isSameLayout = (a: EventLayoutId, b: EventLayoutId): boolean =>
  a.hallId === b.hallId && a.layoutId === b.layoutId

export const planIn = ({ plans }: EventChoices, id: PlanVersionId | undefined): PlanChoice | undefined =>
  id && plans.find(plan => isSameLayout(plan, id) && plan.version === id.version)

/** An event without a plan is matched to a hall by its location name, and uses none of that hall's seats. */
export function licenceFor(choices: EventChoices, { plan, details }: EventDraft): PlanChoice['licence'] {
  if (plan) return planIn(choices, plan)?.licence
  const { licence } = choices.plans.find(({ hallName }) => isSameName(hallName, details.location)) ?? {}
  return licence && { ...licence, seats: 0 }
}

export const publishedIn = ({ plans }: EventChoices, id: EventLayoutId | undefined): PlanChoice | undefined =>
  id && plans.find(plan => isSameLayout(plan, id) && plan.isPublished)

/** The draft for a new event. It uses `layout` if given, or the venue's hall if there is only one. */
export function firstDraft(choices: EventChoices, layout?: EventLayoutId): EventDraft {
  const published = choices.plans.filter(plan => plan.isPublished)
  const isOneHall = new Set(published.map(plan => plan.hallId)).size === 1
  const plan = layout ? publishedIn(choices, layout) : isOneHall ? published[0] : undefined
  return plan ? onPlan(emptyDraft(choices), plan, choices) : emptyDraft(choices)
}

/** Moves the draft to the published version of its layout, if there is one. */
export function onPublished(draft: EventDraft, choices: EventChoices): EventDraft {
  const plan = publishedIn(choices, draft.plan)
  return plan && plan.version !== draft.plan?.version ? onPlan(draft, plan, choices) : draft
}

/** Removes zones that are not in the draft's plan. A moved performance's tickets may still refer to them. */
export function fittingItsPlan(draft: EventDraft, choices: EventChoices): EventDraft {
  const plan = planIn(choices, draft.plan)
  return plan ? onPlan(draft, plan, choices) : draft
}

/**
 * Moves the draft to another hall or plan. Tickets that still cover any places are kept. Each new zone and standing area
 * gets a ticket with the previously typed prices (see `withPricesOf`).
 */
export function onPlan(draft: EventDraft, plan: PlanChoice | undefined, choices: EventChoices): EventDraft {
  const before = planIn(choices, draft.plan)
  const isSameHall = plan !== undefined && plan.hallId === draft.plan?.hallId
  const isFilledIn = draft.details.location === before?.hallName
  const location = isSameHall || !(plan || isFilledIn) ? draft.details.location : (plan?.hallName ?? '')
  const details = { ...draft.details, location }
  if (!plan) return withPricesOf(draft, { ...emptyDraft(choices), details, columns: draft.columns })

  const { hallId, layoutId, version } = plan
  const asDrawn = standingOf(before)
  const changed = isSameHall ? draft.areas.filter(area => !asDrawn.some(one => isAlike(one, area))) : []
  const areas = [...new Map([...standingOf(plan), ...changed].map(area => [area.areaId, area])).values()]
  const zoneIds = plan.zones.map(zone => zone.zoneId)
  const tickets = (isSameHall ? draft.tickets : []).flatMap(ticket => stillSelling(ticket, areas, zoneIds))
  const moved = { ...draft, details, plan: { hallId, layoutId, version }, areas, tickets }
  const leftOut = new Set(isSameHall ? unsoldIn(draft, choices).map(({ id }) => id) : [])
  const added = unsoldIn(moved, choices).filter(({ id }) => !leftOut.has(id))
  const complete = { ...moved, tickets: withTicketsFor(added, tickets, draft.tickets) }
  return isSameHall ? complete : withPricesOf(draft, complete)
}

/**
 * After a change of hall, each ticket gets the prices last typed for a ticket with the same name. Failing that, it gets
 * the prices from the same row.
 */
function withPricesOf(before: EventDraft, draft: EventDraft): EventDraft {
  const priced = before.tickets.filter(({ prices }) => Object.values(prices).some(Boolean))
  const formerTickets = [...priced, ...(before.formerTickets ?? [])]
  const tickets = draft.tickets.map((ticket, n) => ({
    ...ticket,
    prices: (formerTickets.find(({ name }) => name === ticket.name) ?? before.tickets[n])?.prices ?? {},
  }))
  return { ...draft, tickets, formerTickets }
}

const standingOf = (plan: PlanChoice | undefined): AreaDraft[] =>
  (plan?.standing ?? []).map(({ areaId, name, capacity }) => ({
    areaId,
    kind: 'general-admission',
    name,
    capacity: String(capacity),
  }))

const isAlike = (a: AreaDraft, b: AreaDraft) =>
  a.areaId === b.areaId && a.name === b.name && a.capacity === b.capacity

function stillSelling(ticket: TicketDraft, areas: AreaDraft[], zoneIds: string[]): TicketDraft[] {
  const { sells } = ticket
  if (!sells) return [ticket]
  if (sells.by === 'area') return areas.some(area => area.areaId === sells.areaId) ? [ticket] : []
  const zones = sells.zones.filter(zone => zoneIds.includes(zone))
  return zones.length > 0 ? [{ ...ticket, sells: { by: 'zones', zones } }] : []
}

/** The zones of the draft's seats. In a section without a plan, the zones have no names. */
export function zonesOf(draft: EventDraft, choices: EventChoices): PlanChoice['zones'] {
  if (draft.plan) return planIn(choices, draft.plan)?.zones ?? []
  const seats = new Map<string, number>()
  for (const { sectionId, zones } of choices.sections)
    if (draft.areas.some(area => area.areaId === sectionId))
      for (const { zone, seats: count } of zones) seats.set(zone, (seats.get(zone) ?? 0) + count)
  return [...seats.keys()]
    .sort()
    .map(zoneId => ({ zoneId, name: eventsText.tickets.zone(zoneId), seats: seats.get(zoneId) ?? 0 }))
}

/** A zone or a standing area. */
interface Sellable {
  id: string
  name: string
  sells: SellsDraft
}

/** The zones and named standing areas that no ticket covers. */
export function unsoldIn(draft: EventDraft, choices: EventChoices): Sellable[] {
  const sold = draft.tickets.flatMap(({ sells }) => sells ?? [])
  const zones = zonesOf(draft, choices)
    .filter(({ zoneId }) => !sold.some(one => one.by === 'zones' && one.zones.includes(zoneId)))
    .map(({ zoneId: id, name }): Sellable => ({ id, name, sells: { by: 'zones', zones: [id] } }))
  const areas = draft.areas
    .filter(({ kind, name }) => kind !== 'seated' && name.trim() !== '')
    .filter(({ areaId }) => !sold.some(one => one.by === 'area' && one.areaId === areaId))
    .map(({ areaId: id, name }): Sellable => ({ id, name, sells: { by: 'area', areaId: id } }))
  return [...zones, ...areas]
}

/** Returns `tickets` plus a new ticket for each item in `unsold`, priced like the `earlier` ticket with the same name. */
export function withTicketsFor(
  unsold: readonly Sellable[],
  tickets: readonly TicketDraft[],
  earlier: readonly TicketDraft[] = [],
): TicketDraft[] {
  const all = [...tickets]
  for (const { id, name, sells } of unsold) {
    const type = freeId(
      id.slice(0, 100),
      all.map(ticket => ticket.type),
    )
    const prices = earlier.find(ticket => ticket.name === name)?.prices ?? {}
    all.push({ ...blankTicket([]), type, name, sells, prices })
  }
  return all
}
