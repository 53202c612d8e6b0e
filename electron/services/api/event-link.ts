import type { ServerState } from '#shared/api/server-contract'
import { eventPath } from '#shared/audience/links'
import { publicLink, type ReplicaState } from '../../data/replica'

/** The link that staff give to customers. Undefined if this till has no address for the kiosk. */
export function eventLink(
  state: ReplicaState,
  { settings, addresses }: ServerState,
  eventId: string,
): string | undefined {
  const path = eventPath(eventId)
  const own = settings?.servesWindow ? addresses[0] : undefined
  return publicLink(state, path) ?? (own && own + path)
}
