import type { ServerState } from '#shared/api/server-contract'
import type { ServerSettings } from '#shared/api/venue-server'
import type { Service } from '#shared/contract/service'
import type { ObservableState } from '../../../data/replica'
import { readTypedPath } from '../../../platform/os/typed-path'
import { editTill } from '../../../terminal/till-record'
import type { TerminalParts } from '../../../terminal/uses'
import { keepListening } from './keep-listening'
import type { Site } from './site'

export type { Site } from './site'

/** This till's HTTP server for API clients and the kiosk. It is off until an admin turns it on. */
export interface VenueServer extends ObservableState<ServerState>, Service<'venueServer', 'set'> {
  close(): Promise<void>
}

/** Called each time the server starts listening, so that a till without a server never loads the sites. */
export type OpenSites = (settings: ServerSettings) => Promise<Site[]>

/** Keeps the server in sync with this till's record, including when the record is changed or restored. */
export function keepVenueServer(options: TerminalParts & { openSites: OpenSites }): VenueServer {
  const { terminalId, replica, openSites } = options
  const { look, ...told } = keepListening(
    options,
    () => replica.state.terminals.get(terminalId)?.server,
    openSites,
  )

  return {
    ...told,
    async set(by, { operationId, settings: typed }) {
      const stored = told.state().settings?.tls
      const tls = typed?.tls && {
        certificateFile: readTypedPath(typed.tls.certificateFile, stored?.certificateFile),
        keyFile: readTypedPath(typed.tls.keyFile, stored?.keyFile),
      }
      const settings = typed && { ...typed, ...(tls && { tls }) }
      await editTill(options, by, { operationId, terminalId }, till => ({
        value: { ...till, server: settings ?? undefined },
        action: 'server-set',
        detail: { settings },
        onWritten: revision => replica.reached(revision),
      }))
      await look()
      return told.state()
    },
  }
}
