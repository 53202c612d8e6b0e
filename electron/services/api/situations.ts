import type { ApiKey } from '#shared/api/api-keys'
import type { ApiHold } from '#shared/api/http/sales'
import type { ApiSituation } from '#shared/api/http/situations'
import { keepNewest } from '#shared/base/keep-newest'
import { isRefusal, Refusal } from '#shared/contract/refusals'
import type { Order, Place } from '#shared/orders/order'
import { keptLines } from '#shared/orders/order-rules'
import type { ReplicaState } from '../../data/replica'
import type { Uses } from '../../terminal/uses'

const isCancelled = ({ inventories }: ReplicaState, eventId: string) =>
  inventories.get(eventId)?.event?.value.status === 'cancelled'

/** The status of a sold order's tickets, optionally for a single event. Undefined while they are valid. */
export function situationOf(state: ReplicaState, order: Order, eventId?: string): ApiSituation | undefined {
  if (order.status !== 'sold') return undefined
  const isMeant = (line: Place) => line.eventId === (eventId ?? line.eventId)
  if (order.lines.some(line => isMeant(line) && isCancelled(state, line.eventId))) return 'event-cancelled'
  return keptLines(order).some(isMeant) ? undefined : 'no-tickets'
}

/** Adds the situation to a step's error, if the situation explains the error. */
export function explained(error: unknown, situation: ApiSituation | undefined): unknown {
  if (isRefusal(error, 'APPROVAL_NEEDED')) return new Refusal('APPROVAL_NEEDED', { situation })
  return isRefusal(error, 'ORDER_IS') ? new Refusal('ORDER_IS', { ...error.data, situation }) : error
}

const holdsRemembered = 10_000

/** Cancelling an event leaves no trace of the holds that it releases, so each till remembers which events its holds were for. */
export function createHeldEvents({ replica }: Uses<'replica'>) {
  const events = new Map<string, string[]>()
  return {
    note({ keyId }: ApiKey, hold: ApiHold): ApiHold {
      events.set(`${keyId} ${hold.holdId}`, [...new Set(hold.tickets.map(({ eventId }) => eventId))])
      keepNewest(events, holdsRemembered)
      return hold
    },
    /** Adds the situation to a call's error, if the call referred to a hold whose event is cancelled. */
    explained(error: unknown, { keyId }: ApiKey, { holdId }: { holdId?: string }): unknown {
      if (!isRefusal(error, 'HOLD_EXPIRED')) return error
      if (!events.get(`${keyId} ${holdId}`)?.some(eventId => isCancelled(replica.state, eventId)))
        return error
      return new Refusal('HOLD_EXPIRED', {
        ...error.data,
        situation: 'held-event-cancelled' satisfies ApiSituation,
      })
    },
  }
}
