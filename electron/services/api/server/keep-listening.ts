import type { ServerOptions } from 'node:http'
import { isDeepStrictEqual } from 'node:util'
import type { ServerState } from '#shared/api/server-contract'
import type { ServerSettings } from '#shared/api/venue-server'
import { toldState } from '../../../data/replica'
import type { Uses } from '../../../terminal/uses'
import type { ApiListener } from './listen'
import type { Site } from './site'

/** Retry after this delay, by which time the port may be free or the files readable. */
const againMs = 10_000

/** Keeps an HTTP server in line with settings from the replica. Without settings, nothing listens. */
export function keepListening(
  { replica, clock, log }: Uses<'replica' | 'clock' | 'log'>,
  settingsNow: () => ServerSettings | undefined,
  openSites: (settings: ServerSettings) => Promise<Site[]>,
  timeouts?: ServerOptions,
) {
  const { set: setState, ...told } = toldState<ServerState>({ addresses: [] })
  let listener: ApiListener | undefined
  let turn = Promise.resolve()
  let isClosed = false
  let stopWaiting = () => {}

  async function follow(): Promise<void> {
    const settings = isClosed ? undefined : settingsNow()
    const before = told.state()
    if (isDeepStrictEqual(settings, before.settings) && !before.problem) return
    stopWaiting()
    await listener?.close()
    listener = undefined
    if (!settings) return setState({ addresses: [] })
    const { listen } = await import('./listen')
    const outcome = await listen(settings, () => openSites(settings), log, timeouts).catch(
      (cause: unknown) => ({
        problem: 'failed' as const,
        cause,
      }),
    )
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
    /** Resolves once the server matches the settings. */
    look,
    close() {
      isClosed = true
      stopFollowing()
      return look()
    },
  }
}
