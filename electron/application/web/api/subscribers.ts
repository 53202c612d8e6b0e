import { type IncomingMessage, STATUS_CODES } from 'node:http'
import type { Duplex } from 'node:stream'
import { type WebSocket, WebSocketServer } from 'ws'
import { type ApiKey, apiTasks } from '#shared/api/api-keys'
import { apiError } from '#shared/api/http/errors'
import { apiPrefix } from '#shared/api/venue-server'
import type { Replica } from '../../../data/replica'
import { isRevoked } from '../../../services/api/keys'
import type { Api } from '../../../services/api/service'
import { told } from '../../router/api/told'
import { toOrpc } from '../../router/base'
import { keepAlive } from '../serving/keep-alive'
import { admit, arrivalOf } from './door'
import { createFanOut, type FanOut } from './fan-out'

const pingEveryMs = 30_000
/** The close code for a socket whose key is revoked: HTTP 401, mapped into the range reserved for applications. */
const revokedCode = 4401

const changesPath = new RegExp(`^${apiPrefix}/events/([^/]+)/changes$`)

function eventOf({ pathname, searchParams }: URL): string {
  if (pathname === `${apiPrefix}/subscribe-to-event`) return searchParams.get('eventId') ?? ''
  const [, eventId] = changesPath.exec(pathname) ?? []
  if (eventId === undefined) throw apiError('NO_SUCH_CALL')
  return eventId
}

/** Serves the WebSockets that subscribe to an event. Subscribers receive messages but never send any. */
export function serveSubscribers(api: Api, replica: Replica) {
  const server = new WebSocketServer({ noServer: true, maxPayload: 1_000 })
  const stopPinging = keepAlive(server, pingEveryMs)
  const events = new Map<string, { fanOut: FanOut; stop(): void }>()
  const keys = new Map<WebSocket, ApiKey>()

  const stopWatching = replica.onChange(({ welcome, anew }) => {
    if (!welcome && !anew) return
    for (const [socket, key] of keys)
      if (isRevoked(replica.state, key)) socket.close(revokedCode, 'KEY_UNKNOWN')
  })

  function open(eventId: string) {
    const fanOut = createFanOut(api.channels.of(eventId))
    return { fanOut, stop: api.channels.listen(eventId, fanOut.changed) }
  }

  function subscribe(socket: WebSocket, key: ApiKey, eventId: string, after: string | undefined): void {
    const event = events.get(eventId) ?? open(eventId)
    events.set(eventId, event)
    keys.set(socket, key)
    event.fanOut.add(socket, after)
    // After an error, such as a message that is too long, ws closes the socket itself.
    socket.on('error', () => {})
    socket.once('close', () => {
      keys.delete(socket)
      event.fanOut.remove(socket)
      if (event.fanOut.size > 0) return
      event.stop()
      events.delete(eventId)
    })
  }

  return {
    async upgrade(request: IncomingMessage, socket: Duplex, head: Buffer): Promise<void> {
      const arrival = arrivalOf(request)
      let status = 101
      try {
        const { key } = admit(api, request, arrival)
        if (key.task === 'other') throw apiError('KEY_NOT_FOR_THIS', { tasks: apiTasks })
        const eventId = eventOf(arrival.url)
        await replica.open([eventId])
        // If the event is unknown, this throws while it is still possible to send an HTTP response.
        api.channels.of(eventId)
        const after = arrival.url.searchParams.get('after') ?? undefined
        server.handleUpgrade(request, socket, head, connected => subscribe(connected, key, eventId, after))
      } catch (error) {
        const refusal = told(toOrpc(error))
        status = refusal.status
        const headers = Object.entries({
          ...arrival.headers,
          'content-type': 'application/json',
          connection: 'close',
        })
        const lines = [
          `HTTP/1.1 ${status} ${STATUS_CODES[status]}`,
          ...headers.map(header => header.join(': ')),
        ]
        socket.end(`${lines.join('\r\n')}\r\n\r\n${JSON.stringify(refusal.body)}`, () => socket.destroy())
      }
      if (arrival.key) api.count(arrival.key, `webSocket ${status}`)
    },
    close() {
      stopPinging()
      stopWatching()
    },
  }
}
