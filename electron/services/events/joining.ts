import type { Input } from '#shared/contract/service'
import type { Event } from '#shared/events/event'
import { freeId } from '#shared/events/event-details'
import { productionOf } from '#shared/events/production-of'
import type { ReplicaState } from '../../data/replica'
import type { Actor } from '../../terminal/audit-log'
import { caughtUp } from '../../terminal/caught-up'
import type { RecordChange } from '../../terminal/edit-record'
import { bringingPicture } from '../branding'
import { bringingCharges } from '../settings'
import { editEvent } from './edits'
import { knownEvents } from './known-events'
import type { MakingOptions } from './making'

type JoinProductionInput = Input<'events', 'joinProduction'>

/** How many dates each production has. */
export function dateCounts(state: ReplicaState): Map<string, number> {
  const counts = new Map<string, number>()
  for (const id of knownEvents(state).map(({ event }) => productionOf(event)))
    counts.set(id, (counts.get(id) ?? 0) + 1)
  return counts
}

/** Adds standalone events to a production as dates. @throws Refusal any thrown by `editEvent` */
export async function joinProduction(
  options: MakingOptions,
  by: Actor,
  { productionId, eventIds }: JoinProductionInput,
) {
  const counts = dateCounts(await caughtUp(options))
  for (const eventId of eventIds)
    await editEvent(options, by, eventId, async value => {
      const own = value.productionId
      if (own === productionId || (own && counts.get(own) !== 1)) return { value }
      if (counts.has(productionId)) return givenTo(value, productionId)
      const charges = await bringingCharges(options.connection, productionOf(value), productionId)
      const picture = await bringingPicture(options.connection, productionOf(value), productionId)
      return {
        ...givenTo(value, productionId),
        compare: [...charges.compare, ...picture.compare],
        also: [...(charges.also ?? []), ...picture.also],
      }
    })
}

/** Turns dates of a production into standalone events. @throws Refusal any thrown by `editEvent` */
export async function leaveProduction(
  options: MakingOptions,
  by: Actor,
  { productionId, eventIds }: JoinProductionInput,
) {
  const taken = [...dateCounts(await caughtUp(options)).keys()]
  for (const eventId of eventIds) {
    // A production created from this event keeps the event's id, so the event needs a new production id.
    const own = taken.includes(eventId) ? freeId(`${eventId.slice(0, 80)}-single`, taken) : undefined
    await editEvent(options, by, eventId, value =>
      productionOf(value) === productionId ? givenTo(value, own) : { value },
    )
  }
}

const givenTo = (event: Event, productionId: string | undefined): RecordChange<Event> => ({
  value: { ...event, productionId },
  action: 'event-edited',
  detail: { productionId: { from: event.productionId ?? null, to: productionId ?? null } },
})
