import { typedMinor } from '#shared/base/money'
import type { TerminalClient } from '#shared/contract/index'
import type { Input } from '#shared/contract/service'
import { type EventDetails, slugOf } from '#shared/events/event-details'
import { exactEdit } from '../../ui/exact-edit'
import { typedCount } from '../../ui/number-field'
import { type EventDraft, saysTheSame, type TicketDraft } from './draft'
import { areaFrom, detailsFrom, priceFrom, ticketFrom } from './reading'

type EventsClient = TerminalClient['events']
/** One change to an event, sent as a separate, idempotent call. */
export type EventEditStep = (events: EventsClient) => Promise<unknown>

/**
 * Creates an event. `first` is the draft from the first attempt. If that attempt succeeded but its response was lost, the
 * event already exists, so any later changes are applied as edits.
 * @returns the event's id
 */
export async function makeEvent(
  events: EventsClient,
  step: Pick<Input<'events', 'create'>, 'status' | 'blocksOf'> &
    ({ operationId: string; eventId: string } | { productionId: string }),
  { first, sent }: Record<'first' | 'sent', EventDraft>,
  timeZone: string,
): Promise<string> {
  const whole = {
    slug: slugOf(sent.details.name),
    details: detailsFrom(sent, timeZone),
    plan: sent.plan,
    areas: sent.areas.map(areaFrom),
    ticketTypes: sent.tickets.map(ticket => ticketFrom(ticket, sent)),
  }
  const { eventId, status } = await ('productionId' in step
    ? events.addPerformance({ ...step, ...whole })
    : events.create({ ...step, ...whole }))
  for (const change of stepsBetween(eventId, first, sent, timeZone)) await change(events)
  if (step.status === 'on-sale' && status === 'draft')
    await events.setEventState({ eventId, state: 'on-sale' })
  return eventId
}

/**
 * The steps from `seen` to `wanted`. An area is added before the ticket types that sell it, and removed after them.
 * @param stored the details that `seen` was filled from, if it was not typed
 */
export function stepsBetween(
  eventId: string,
  seen: EventDraft,
  wanted: EventDraft,
  timeZone: string,
  stored?: EventDetails,
): EventEditStep[] {
  const steps: EventEditStep[] = []
  if (!saysTheSame(seen.details, wanted.details)) {
    const details = { seen: detailsFrom(seen, timeZone), wanted: detailsFrom(wanted, timeZone) }
    steps.push(events => events.edit({ eventId, ...exactEdit(stored ?? details.seen, details) }))
  }
  steps.push(...areaSteps(eventId, seen, wanted))
  const [gone, kept, added] = parted(seen.tickets, wanted.tickets, ({ type }) => type)
  for (const ticket of added) {
    const ticketType = ticketFrom(ticket, wanted)
    steps.push(events => events.addTicketType({ eventId, ticketType }))
  }
  for (const [before, after] of kept) steps.push(...ticketSteps(eventId, { before, after, seen, wanted }))
  for (const { type } of gone) steps.push(events => events.removeTicketType({ eventId, type }))
  const order = (tickets: readonly TicketDraft[]) => tickets.map(({ type }) => type)
  const asMade = [...kept.map(([, after]) => after), ...added]
  if (!saysTheSame(order(asMade), order(wanted.tickets)))
    steps.push(events => events.orderTicketTypes({ eventId, types: order(wanted.tickets) }))
  const [areasGone] = parted(seen.areas, wanted.areas, ({ areaId }) => areaId)
  for (const { areaId } of areasGone) steps.push(events => events.removeArea({ eventId, areaId }))
  return steps
}

function areaSteps(eventId: string, seen: EventDraft, wanted: EventDraft): EventEditStep[] {
  const [, kept, added] = parted(seen.areas, wanted.areas, ({ areaId }) => areaId)
  const steps = added.map((area): EventEditStep => {
    const made = areaFrom(area)
    return events => events.addArea({ eventId, area: made })
  })
  for (const [before, { areaId, name, capacity }] of kept) {
    if (before.kind === 'seated') continue
    const names = { seen: before.name.trim(), wanted: name.trim() }
    if (names.seen !== names.wanted) steps.push(events => events.renameArea({ eventId, areaId, ...names }))
    const [seenCapacity, places] = [typedCount(before.capacity), typedCount(capacity)]
    if (places !== undefined && seenCapacity !== undefined && places !== seenCapacity)
      steps.push(events => events.setCapacity({ eventId, areaId, capacity: places, seenCapacity }))
  }
  return steps
}

function ticketSteps(
  eventId: string,
  {
    before,
    after,
    seen,
    wanted,
  }: Record<'before' | 'after', TicketDraft> & Record<'seen' | 'wanted', EventDraft>,
): EventEditStep[] {
  const of = { eventId, type: after.type }
  const steps: EventEditStep[] = []
  if (
    before.name !== after.name ||
    before.note !== after.note ||
    before.validOn?.join() !== after.validOn?.join()
  ) {
    const words = ({ name, note, validOn }: TicketDraft) => ({
      validOn,
      name: name.trim(),
      note: note.trim(),
    })
    steps.push(events => events.editTicketType({ ...of, seen: words(before), wanted: words(after) }))
  }
  if (before.limit.trim() !== after.limit.trim()) {
    const limit = ({ limit }: TicketDraft) => (limit.trim() === '' ? null : (typedCount(limit) ?? null))
    const limits = { perOrder: limit(after), seenPerOrder: limit(before) }
    steps.push(events => events.setLimit({ ...of, ...limits }))
  }
  const { currency } = wanted.details
  const gone: EventEditStep[] = []
  for (const column of wanted.columns) {
    const { priceType } = column
    const was = before.prices[priceType]?.trim() ?? ''
    const typed = after.prices[priceType]?.trim() ?? ''
    const seenMinor = typedMinor(was, seen.details.currency)
    const priceMinor = typedMinor(typed, currency)
    if (priceMinor === seenMinor) continue
    if (seenMinor === undefined) {
      if (priceMinor !== undefined)
        steps.push(events => events.addPrice({ ...of, price: priceFrom(column, priceMinor) }))
    } else if (priceMinor === undefined)
      gone.push(events => events.removePrice({ ...of, priceType, seenMinor }))
    else steps.push(events => events.setPrice({ ...of, priceType, priceMinor, seenMinor }))
  }
  // A ticket type's last price cannot be removed, so new prices are added first.
  return [...steps, ...gone]
}

/** Returns the items that are only in `before`, the pairs that are in both lists, and the items that are only in `after`. */
export function parted<T>(
  before: readonly T[],
  after: readonly T[],
  idOf: (one: T) => string,
): [T[], [T, T][], T[]] {
  const old = new Map(before.map(one => [idOf(one), one]))
  const ids = new Set(after.map(idOf))
  const gone = before.filter(one => !ids.has(idOf(one)))
  const kept = after.flatMap((one): [T, T][] => {
    const was = old.get(idOf(one))
    return was === undefined ? [] : [[was, one]]
  })
  return [gone, kept, after.filter(one => !old.has(idOf(one)))]
}
