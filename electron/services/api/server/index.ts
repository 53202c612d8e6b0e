import { isDeepStrictEqual } from 'node:util'
import type { ServerState } from '#shared/api/server-contract'
import type { ServerSettings } from '#shared/api/venue-server'
import type { Service } from '#shared/contract/service'
import { type ObservableState, toldState } from '../../../data/replica'
import { readTypedPath } from '../../../platform/os/typed-path'
import { editTill } from '../../../terminal/till-record'
import type { TerminalParts } from '../../../terminal/uses'
import type { ApiListener } from './listen'
import type { Site } from './site'

export type { Site } from './site'

/** This till's HTTP server for API clients and the kiosk. It is off until an admin turns it on. */
export interface VenueServer extends ObservableState<ServerState>, Service<'venueServer', 'set'> {
  close(): Promise<void>
}

/** Called each time the server starts listening, so that a till without a server never loads the sites. */
export type OpenSites = (settings: ServerSettings) => Promise<Site[]>

/** Retry after this delay, by which time the port may be free or the files readable. */
const againMs = 10_000

/** Keeps the server in sync with this till's record, including when the record is changed or restored. */
export function keepVenueServer(options: TerminalParts & { openSites: OpenSites }): VenueServer {
  const { terminalId, replica, clock, log, openSites } = options
  const { set: setState, ...told } = toldState<ServerState>({ addresses: [] })
  let listener: ApiListener | undefined
  let turn = Promise.resolve()
  let isClosed = false
  let stopWaiting = () => {}

  async function follow(): Promise<void> {
    const settings = isClosed ? undefined : replica.state.terminals.get(terminalId)?.server
    const before = told.state()
    if (isDeepStrictEqual(settings, before.settings) && !before.problem) return
    stopWaiting()
    await listener?.close()
    listener = undefined
    if (!settings) return setState({ addresses: [] })
    const { listen } = await import('./listen')
    const outcome = await listen(settings, () => openSites(settings), log).catch((cause: unknown) => ({
      problem: 'failed' as const,
      cause,
    }))
    if ('close' in outcome) {
      listener = outcome
      return setState({ settings, addresses: outcome.addresses })
    }
    if (outcome.problem !== before.problem)
      log.warn({ 'event.action': 'house-server-closed', err: outcome.cause }, 'the server cannot listen')
    setState({ settings, addresses: [], problem: outcome.problem })
    stopWaiting = clock.after(againMs, look)
  }

  const look = () => {
    turn = turn.then(follow).catch((error: unknown) => {
      log.error({ 'event.action': 'house-server-failed', err: error }, 'the server did not stop cleanly')
    })
    return turn
  }
  const stopFollowing = replica.onChange(({ welcome, anew }) => (welcome || anew) && void look())
  void look()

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
    close() {
      isClosed = true
      stopFollowing()
      return look()
    },
  }
}
