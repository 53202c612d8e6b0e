import { newId } from '#shared/base/ids'
import type { ProcedureName, Service } from '#shared/contract/service'
import type { Event } from '#shared/events/event'
import { keyspace } from '../../data/keyspace'
import { instantOf } from '../../platform/clock'
import type { Actor } from '../../terminal/audit-log'
import { found } from '../../terminal/edit-record'
import type { TerminalParts } from '../../terminal/uses'
import { type Cancellations, createCancellations, type RefundEvent } from './cancellation'
import { setCapacity } from './capacity'
import { editEvent, editType, isToSet, requireNotCancelled } from './edits'
import { editList } from './lists/editing'
import { createEvent, editDetails, removeEvent } from './making'
import { createEventParts } from './parts'
import { createPriceEdits } from './prices'
import { createProductions } from './productions'

type ReadFromReplica =
  | 'feed'
  | 'programme'
  | 'inventory'
  | 'search'
  | 'list'
  | 'choices'
  | 'lists'
  | 'production'

/** Creates and edits events while sales continue. No hold can miss an edit. */
export interface EventService extends Service<'events', Exclude<ProcedureName<'events'>, ReadFromReplica>> {
  readonly cancellations: Cancellations
  /** An edit that changes an event's start time waits for `listener` to finish. So does any retry of that edit. */
  onNewStart(listener: NewStartListener): void
  /** Registers a `guard` that can refuse an event's removal. */
  beforeRemoval(guard: RemovalGuard): void
}

type RemovalGuard = (eventId: string) => Promise<void>
type NewStartListener = (by: Actor, event: Event, from: string) => Promise<void>

interface EventsOptions extends TerminalParts {
  refundEvent: RefundEvent
}

export function createEvents(options: EventsOptions): EventService {
  const { connection, replica, terminalId, clock, auditLog } = options
  const cancellations = createCancellations(options)
  const listeners: NewStartListener[] = []
  const guards: RemovalGuard[] = []

  return {
    cancellations,
    ...createEventParts(options),
    ...createPriceEdits(options),
    ...createProductions(options),
    editList: (by, step) => editList(options, by, step),
    create: (by, event) => createEvent(options, by, event),
    onNewStart: listener => void listeners.push(listener),
    async edit(by, step) {
      const event = await editDetails(options, by, step)
      if (Date.parse(step.seen.start) !== Date.parse(step.wanted.start))
        for (const listener of listeners) await listener(by, event, step.seen.start)
      return event
    },
    beforeRemoval: guard => void guards.push(guard),
    async remove(by, { eventId }) {
      for (const guard of guards) await guard(eventId)
      await removeEvent(options, by, eventId)
    },

    setLimit: (by, { perOrder, seenPerOrder, ...step }) =>
      editType(options, by, step, value => {
        const { perOrder: before, ...limits } = value.limits
        const now = before ?? null
        if (!isToSet(value.name, { now, seen: seenPerOrder, wanted: perOrder })) return { value }
        return {
          value: { ...value, limits: perOrder === null ? limits : { ...limits, perOrder } },
          action: 'limit-set',
          detail: { perOrder, before },
        }
      }),

    setEventState: (by, { eventId, state }) =>
      editEvent(options, by, eventId, value => {
        requireNotCancelled(value)
        return { value: { ...value, status: state }, action: 'event-state-set', detail: { state } }
      }),

    setCapacity: (by, step) => setCapacity({ connection, replica, auditLog }, by, step),

    /**
     * Cancels an event permanently. The same transaction closes its ticket types, which stops any new hold. Existing
     * holds are released next, so no basket with the event's tickets can be paid for. This terminal or another then
     * refunds the orders one by one. A second call makes this terminal responsible for the refunds.
     */
    async cancel(by, { eventId, reason }) {
      const cancelled = await editEvent(options, by, eventId, value => {
        const before = value.cancellation
        if (before?.done || before?.terminalId === terminalId) return { value }
        const cancellation = before
          ? { ...before, terminalId }
          : { operationId: newId(), terminalId, by: by.username, at: instantOf(clock), done: false, reason }
        return {
          value: { ...value, status: 'cancelled', cancellation },
          action: 'event-cancelled',
          detail: { name: value.name, operationId: cancellation.operationId },
        }
      })
      await cancellations.freeBaskets(eventId)
      const kv = found(await connection.get(keyspace.event.key(eventId)), 'event', eventId)
      // The refunds take time, so they run in the background. If the replica fails, the background job starts them on its
      // next run.
      replica.reached(kv.modRevision).then(cancellations.look, () => {})
      return cancelled
    },
  }
}
