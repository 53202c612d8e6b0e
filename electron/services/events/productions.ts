import { isRefusal } from '#shared/contract/refusals'
import type { Input, Service } from '#shared/contract/service'
import { type Event, isNeverSold, isNeverSoldOnline } from '#shared/events/event'
import { detailsOf, type EventDetails, freeId } from '#shared/events/event-details'
import { productionOf } from '#shared/events/production-of'
import type { productionsContract, RunTimes } from '#shared/events/productions'
import { instantBefore } from '#shared/events/schedule'
import { keyspace } from '../../data/keyspace'
import type { ReplicaState } from '../../data/replica'
import type { Actor } from '../../terminal/audit-log'
import { caughtUp } from '../../terminal/caught-up'
import { editTries } from '../../terminal/edit-record'
import { editEvent } from './edits'
import { joinProduction, leaveProduction } from './joining'
import { openEvents } from './known-events'
import { createEvent, type MakingOptions } from './making'
import { createEventParts } from './parts'
import { changePrice } from './prices'
import { detailsChange, setEventWords, setTypeWords } from './words'

export function createProductions(
  options: MakingOptions,
): Service<'events', Exclude<keyof typeof productionsContract, 'production'>> {
  const { clock } = options
  const parts = createEventParts(options)
  return {
    addPerformance: (by, step) => addPerformance(options, by, step),

    joinProduction: (by, step) => joinProduction(options, by, step),
    leaveProduction: (by, step) => leaveProduction(options, by, step),

    async timeProduction(by, { productionId, times }) {
      const skipped = new Set<string>()
      for (const { event } of performancesOf(await caughtUp(options), productionId, clock.now()))
        await editEvent(options, by, event.eventId, value => {
          const change = detailsChange(value, withTimes(detailsOf(value), times))
          if (!isNeverSold(change.value) && !isNeverSoldOnline(change.value)) return change
          skipped.add(value.start)
          return { value }
        })
      return { skipped: [...skipped].sort() }
    },

    async editProduction(by, { productionId, words, tickets }) {
      for (const { event, types } of performancesOf(await caughtUp(options), productionId, clock.now())) {
        if (Date.parse(event.start) <= clock.now()) continue
        await setEventWords(options, by, event.eventId, words)
        for (const type of types) {
          const wanted = tickets.find(ticket => ticket.type === type.type)
          if (wanted) await setTypeWords(options, by, type, wanted)
        }
      }
    },

    async priceProduction(by, { productionId, eventIds, currency, prices, newTickets }) {
      const skipped = new Set(eventIds)
      for (const { event, types } of performancesOf(await caughtUp(options), productionId, clock.now())) {
        const { eventId } = event
        const hasTypes = prices.every(({ type }) => types.some(one => one.type === type))
        if (event.currency !== currency || !hasTypes || !skipped.delete(eventId)) continue
        for (const change of prices) await changePrice(options, by, eventId, change)
        for (const ticketType of newTickets)
          await parts.addTicketType(by, { eventId, ticketType }).catch((error: unknown) => {
            if (!isRefusal(error, 'NOT_FOUND') && !isRefusal(error, 'EDITED_MEANWHILE')) throw error
            skipped.add(eventId)
          })
      }
      return { skipped: [...skipped] }
    },
  }
}

function withTimes(details: EventDetails, times: RunTimes): EventDetails {
  const { salesFrom = details.salesFrom, doorsMinutesBefore: doors, closesMinutesBefore: closes } = times
  const before = (minutes: number | null) => (minutes === null ? null : instantBefore(details.start, minutes))
  return {
    ...details,
    salesFrom,
    ...(times.onlineFrom !== undefined && { onlineFrom: times.onlineFrom }),
    ...(doors !== undefined && { doors: before(doors) }),
    ...(closes !== undefined && { salesUntil: before(closes) }),
  }
}

/** The performances that are neither over nor cancelled. */
const performancesOf = (state: ReplicaState, productionId: string, nowMs: number) =>
  openEvents(state, nowMs).filter(({ event }) => productionOf(event) === productionId)

/** The id is derived from the production and start, so if two tills or a retry add the same date, only one write succeeds. */
async function addPerformance(
  options: MakingOptions,
  by: Actor,
  step: Input<'events', 'addPerformance'>,
): Promise<Event> {
  const { connection, clock } = options
  const startMs = Date.parse(step.details.start)
  const stamp = new Date(startMs).toISOString().replace(/\D/g, '').slice(0, 12)
  for (let tries = 1; ; tries++) {
    const state = await caughtUp(options)
    const performances = performancesOf(state, step.productionId, clock.now())
    const existing = performances.find(({ event }) => Date.parse(event.start) === startMs)
    if (existing) return existing.event
    // A performance that was cancelled or moved to another date still occupies the id.
    const taken = [...state.inventories].flatMap(([eventId, { event }]) => (event ? eventId : []))
    const eventId = freeId(`${step.productionId.slice(0, 80)}-${stamp}`, taken)
    try {
      return await createEvent(options, by, { ...step, eventId })
    } catch (error) {
      const isLost = isRefusal(error) && (await connection.get(keyspace.event.key(eventId)))
      if (!isLost || tries === editTries) throw error
    }
  }
}
