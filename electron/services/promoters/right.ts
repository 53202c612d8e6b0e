import { Refusal } from '#shared/contract/refusals'
import type { Event } from '#shared/events/event'
import type { Connection } from '../../cluster/etcd/model'
import { keyspace, presenterIn } from '../../data/keyspace'
import type { ReplicaState } from '../../data/replica'
import { caughtUp } from '../../terminal/caught-up'
import { found } from '../../terminal/edit-record'
import type { Uses } from '../../terminal/uses'

/** Returns the promoter whose events a person is currently allowed to see, as stored in the cluster. */
export async function presenterOf(connection: Connection, username: string): Promise<string | undefined> {
  const kv = await connection.get(keyspace.user.key(username))
  return kv && presenterIn(keyspace.user.read(kv))
}

/** A promoter's events, excluding drafts, earliest first. */
export const eventsOf = ({ inventories }: ReplicaState, presenter: string): Event[] =>
  [...inventories.values()]
    .flatMap(({ event }) => (event?.value.presenter === presenter ? [event.value] : []))
    .filter(({ status }) => status !== 'draft')
    .sort((one, other) => Date.parse(one.start) - Date.parse(other.start))

/** @throws Refusal `FORBIDDEN` unless the person is currently a promoter */
export async function requireOwnEvents(
  options: Uses<'connection' | 'replica'>,
  username: string,
): Promise<Event[]> {
  const presenter = await presenterOf(options.connection, username)
  if (presenter === undefined) throw new Refusal('FORBIDDEN', { needs: 'manager' })
  return eventsOf(await caughtUp(options), presenter)
}

/** @throws Refusal `NOT_FOUND` */
export const oneOf = (events: readonly Event[], eventId: string): Event =>
  found(
    events.find(event => event.eventId === eventId),
    'event',
    eventId,
  )
