import type { ServerState } from '#shared/api/server-contract'
import { eventPath } from '#shared/audience/links'
import { publicLink, type ReplicaState } from '../../data/replica'
import { capability, type Terminal } from '../../terminal/capability'
import type { Routes } from '../../terminal/routes'
import { statesOf } from '../../terminal/states'
import type { SellingService } from '../selling'
import type { SettingsService } from '../settings'
import { createApiKeys } from './keys'
import { keepVenueServer, type OpenSites } from './server'

export type { OpenSites, Site } from './server'
export { keepListening } from './server/keep-listening'

/** This capability starts last and stops first, because the server's sites use the other services. */
export const apiCapability = capability({
  start: (
    terminal: Terminal & { selling: SellingService; settings: SettingsService; openSites: OpenSites },
  ) => ({
    apiKeys: createApiKeys(terminal),
    venueServer: terminal.running.add(keepVenueServer(terminal)),
  }),
  routes: ({ apiKeys, venueServer, replica }): Routes<'apiKeys' | 'venueServer'> => ({
    apiKeys,
    venueServer: {
      ...venueServer,
      state: (_, signal) => statesOf(venueServer, signal),
      eventLink: async ({ eventId }) => ({ link: eventLink(replica.state, venueServer.state(), eventId) }),
    },
  }),
})

/** The link that staff give to customers. Undefined if this till has no address for the kiosk. */
function eventLink(
  state: ReplicaState,
  { settings, addresses }: ServerState,
  eventId: string,
): string | undefined {
  const path = eventPath(eventId)
  const own = settings?.servesWindow ? addresses[0] : undefined
  return publicLink(state, path) ?? (own && own + path)
}
