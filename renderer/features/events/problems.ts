import { instantAt } from '#shared/base/local-time'
import { typedMinor, typedPrice } from '#shared/base/money'
import { pricesAtMost, salesEndMs } from '#shared/events/event'
import { eventFields } from '#shared/events/event-details'
import { newStandingArea, newTicketType, type PlanChoice } from '#shared/events/make-events'
import { isSameName } from '#shared/events/venue-lists'
import { typedCount } from '../../ui/number-field'
import { eventsText } from '../../ui/text/later'
import { textProblem } from '../../ui/text-problem'
import { type AreaDraft, daysOf, type EventDraft, type TicketDraft } from './draft'
import { fieldKinds } from './field-kinds'

/** The event form's validation errors, keyed by field name. */
export type EventProblems = Partial<Record<string, string>>

/** A saved event is allowed to keep a start time in the past. None of its areas can have fewer places than are claimed. */
export interface SavedEventStatus {
  start?: string
  claimed: ReadonlyMap<string, number>
  /** The saved areas. Their capacity remains valid even if the hall's licensed capacity has since been reduced. */
  areas?: readonly AreaDraft[]
  /** At least one place is sold, reserved or held. */
  hasBuyers?: boolean
  /** The event is allowed to keep a late closing time that was set by another program. */
  closesLate?: boolean
}

const text = eventsText.problems
const dayMs = 86_400_000
/**
 * Events older than this are protected from accidental rescheduling. A date typed without a year is read as a future
 * date, which would move the old tickets to a new night.
 */
const longOverMs = 30 * dayMs
const { shape: area } = newStandingArea
const { shape: type } = newTicketType

/** The validation error for a start time, if any. */
export function startProblem(local: string, standing: SavedEventStatus, nowMs: number, timeZone: string) {
  const start = instantAt(local, timeZone)
  if (start === undefined) return text.start
  if (start <= nowMs) return local === standing.start ? undefined : text.past
  const before = instantAt(standing.start ?? '', timeZone) ?? nowMs
  return standing.hasBuyers && before < nowMs - longOverMs ? text.longOver : undefined
}

/** Whether the sale closes more than a day after the performance, which would keep the event listed at the counter. */
export function closesLate({ start, end, salesUntil }: EventDraft['details'], timeZone: string): boolean {
  const at = (local: string) => instantAt(local, timeZone)
  const [until, last] = [at(salesUntil), at(end) ?? at(start)]
  return until !== undefined && last !== undefined && until > last + dayMs
}

export function draftProblems(
  draft: EventDraft,
  {
    nowMs,
    timeZone,
    standing,
    licence,
  }: { nowMs: number; timeZone: string; standing: SavedEventStatus; licence?: PlanChoice['licence'] },
): EventProblems {
  const problems: EventProblems = {}
  const { details, areas, tickets } = draft
  const say = (field: string, sentence: string | undefined) => {
    if (sentence) problems[field] ??= sentence
  }
  for (const field of eventFields) say(field, fieldKinds[field].problem(details[field], timeZone))

  const at = (local: string) => instantAt(local, timeZone)
  const start = at(details.start)
  const [from, until] = [at(details.salesFrom), at(details.salesUntil)]
  say('start', startProblem(details.start, standing, nowMs, timeZone))
  if (start !== undefined && (at(details.end) ?? Infinity) <= start) say('end', text.end)
  const days = daysOf(details, timeZone)
  if (tickets.some(({ validOn }) => validOn?.some(day => !days.includes(day)))) say('end', text.passDays)
  if (from !== undefined && until !== undefined && until <= from) say('salesUntil', text.window)
  const last = at(details.end) ?? start
  if (until === undefined && from !== undefined && last !== undefined && last < from)
    say('salesFrom', text.window)
  if (!standing.closesLate && closesLate(details, timeZone)) say('salesUntil', text.closesLate)
  if (standing.start === undefined && until !== undefined && until <= nowMs)
    say('salesUntil', text.closedAlready)
  const [onlineFrom, onlineUntil] = [at(details.onlineFrom), at(details.onlineUntil)]
  const closes = until ?? at(details.end) ?? (start && salesEndMs({ start: new Date(start).toISOString() }))
  if (closes && onlineFrom !== undefined && onlineFrom >= closes) say('onlineFrom', text.window)
  if (onlineUntil !== undefined) {
    if (onlineUntil <= (onlineFrom ?? from ?? 0)) say('onlineUntil', text.window)
    if (closes && onlineUntil > closes) say('onlineUntil', text.onlineLater)
    if (standing.start === undefined && onlineUntil <= nowMs) say('onlineUntil', text.closedAlready)
  }

  const inAll = (licence?.seats ?? 0) + standingPlaces(areas)
  const isOverLicence =
    licence && inAll > licence.capacity && standingPlaces(areas) > standingPlaces(standing.areas ?? [])
  for (const [n, { areaId, kind, name, capacity }] of areas.entries()) {
    if (kind === 'seated') continue
    const places = typedCount(capacity)
    const claimed = standing.claimed.get(areaId) ?? 0
    say(`area.${n}.name`, textProblem(area.name, name, text) ?? namedBefore(areas, n))
    if (places === undefined || !area.capacity.safeParse(places).success)
      say(`area.${n}.capacity`, text.capacity)
    else if (places < claimed) say(`area.${n}.capacity`, text.claimed(claimed))
    else if (isOverLicence) say(`area.${n}.capacity`, text.licence(inAll, licence.capacity))
  }
  if (areas.length === 0 && !draft.plan) say('areas', text.areas)

  for (const [n, ticket] of tickets.entries()) {
    say(`ticket.${n}.name`, textProblem(type.name, ticket.name, text) ?? namedBefore(tickets, n))
    say(`ticket.${n}.note`, textProblem(type.note, ticket.note, text))
    if (!ticket.sells || (ticket.sells.by === 'zones' && ticket.sells.zones.length === 0))
      say(`ticket.${n}.sells`, text.sells)
    const limit = ticket.limit.trim()
    if (limit !== '' && !type.perOrder.safeParse(typedCount(limit)).success)
      say(`ticket.${n}.limit`, text.limit)
    priceProblems(problems, n, ticket, draft)
  }
  return problems
}

const standingPlaces = (areas: readonly AreaDraft[]) =>
  areas.reduce((sum, { kind, capacity }) => sum + (kind === 'seated' ? 0 : (typedCount(capacity) ?? 0)), 0)

function priceProblems(
  problems: EventProblems,
  n: number,
  ticket: TicketDraft,
  { columns, details }: EventDraft,
): void {
  let offered = 0
  for (const { priceType } of columns) {
    const typed = ticket.prices[priceType]?.trim() ?? ''
    if (typed === '') continue
    offered++
    if (typed.startsWith('-') || typed.startsWith('−'))
      problems[`ticket.${n}.price.${priceType}`] = text.negative
    else if (typedMinor(typed, details.currency) === undefined)
      problems[`ticket.${n}.price.${priceType}`] = text.amount(details.currency)
    else if (typedPrice(typed, details.currency) === undefined)
      problems[`ticket.${n}.price.${priceType}`] = text.tooDear
  }
  const first = columns[0]
  if (offered === 0 && first) problems[`ticket.${n}.price.${first.priceType}`] = text.price
  if (offered > pricesAtMost && first)
    problems[`ticket.${n}.price.${first.priceType}`] = text.prices(pricesAtMost)
}

/** Rejects a duplicate name, since a cashier could not tell the two apart. */
function namedBefore(all: readonly { name: string }[], n: number): string | undefined {
  return all.slice(0, n).some(one => isSameName(one.name, all[n]?.name ?? '')) ? text.sameName : undefined
}
