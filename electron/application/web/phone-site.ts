import { hash } from 'node:crypto'
import { implement } from '@orpc/server'
import { WebSocketServer } from 'ws'
import { ushersContract } from '#shared/door/contract'
import type { Log } from '../../platform/logging/log'
import type { Site } from '../../services/api/server'
import { listen } from '../../services/api/server/listen'
import type { Door, DoorOptions } from '../../services/door'
import { toOrpc } from '../router/base'
import { servePages } from '../router/serve'
import type { WebAccessGuard } from './serving/access'
import { keepAlive } from './serving/keep-alive'
import type { PageFiles } from './serving/page-files'
import { serveFiles } from './serving/serve-files'
import { serveSockets } from './serving/serve-sockets'

const messageBytesMax = 128 * 1024
const pingEveryMs = 15_000

/** These four procedures are the only ones that a phone can call. */
function ushersRouter(routes: Door['routes'], log: Log) {
  const door = implement(ushersContract).use(async ({ next }) => {
    try {
      return await next()
    } catch (error) {
      throw toOrpc(error, err =>
        log.error(
          { 'event.action': 'procedure-failed', err },
          'a request from a phone failed because of a bug',
        ),
      )
    }
  })
  return {
    door: {
      state: door.state.handler(({ signal }) => routes.state(undefined, undefined, signal)),
      scan: door.scan.handler(({ input }) => routes.scan(input)),
      find: door.find.handler(({ input }) => routes.find(input)),
      admit: door.admit.handler(({ input }) => routes.admit(input)),
      takeBack: door.takeBack.handler(({ input }) => routes.takeBack(input).then(() => ({}))),
    },
  }
}

function phoneSite(routes: Door['routes'], code: string, files: PageFiles | undefined, log: Log): Site {
  const sockets = new WebSocketServer({ noServer: true, maxPayload: messageBytesMax })
  const access: WebAccessGuard = {
    toFiles: () => undefined,
    // Compare hashes, so that the timing does not reveal how close a guess is.
    toSocket: (_, token) =>
      hash('sha256', token ?? '') === hash('sha256', code) ? undefined : 'wrong-token',
    proofFor: () => undefined,
  }
  const pages = { router: ushersRouter(routes, log), openPage: () => ({ close() {} }) }
  const get = (address: string) =>
    files?.get(address === '/' || address.endsWith('.html') ? '/phone.html' : address)
  return {
    serves: () => true,
    request: serveFiles({ get }, access, log),
    upgrade: serveSockets(sockets, access, servePages(pages, log), log),
    close: keepAlive(sockets, pingEveryMs),
  }
}

/** Phones use a separate listener, because the venue's server does not start until the cluster does. */
export const servingPhones =
  (files: PageFiles | undefined, log: Log): NonNullable<DoorOptions['servePhones']> =>
  async (routes, { code, port }) => {
    const on = (wanted: number) =>
      listen(
        { reach: 'network', port: wanted, servesApi: false },
        async () => [phoneSite(routes, code, files, log)],
        log,
      )
    const first = await on(port)
    const listener = 'problem' in first ? await on(0) : first
    if ('problem' in listener) throw listener.cause
    return { ...listener, port: Number(new URL(listener.addresses[0] ?? '').port) }
  }
