import { once } from 'node:events'
import { createServer } from 'node:http'
import type { AddressInfo } from 'node:net'
import { MessageChannel, type MessagePort } from 'node:worker_threads'
import { type ClientLink, createORPCClient } from '@orpc/client'
import { RPCLink as PortLink } from '@orpc/client/message-port'
import { RPCLink as SocketLink } from '@orpc/client/websocket'
import { createRouterClient } from '@orpc/server'
import pino from 'pino'
import { WebSocket, WebSocketServer } from 'ws'
import { MESSAGE_BYTES_MAX, type PageRouter, servePages } from '../../application/router/serve'
import { type MainPort, overMessagePort } from '../../application/router/serve-message-port'
import { overWebSocket } from '../../application/router/serve-web-socket'
import { ecsOptions } from '../../platform/logging/ecs'

/** One page's connection to a router. `wire` is absent if there is no transport. */
export interface PageConnection<Client> {
  client: Client
  wire?: TestSocket
  close(): Promise<void>
}

/** Raw access to the transport, bypassing the client. */
export interface TestSocket {
  send(message: string | Uint8Array): void
  /** Sends a raw message, and resolves with the next message received. */
  ask(message: string): Promise<unknown>
  /** Drops the connection without a closing handshake. */
  drop(): void
  /** Resolves when either side has closed the connection. */
  ended: Promise<unknown>
  /** The log output from the router's side. */
  logged(): string
}

export type Connect = <Client>(pages: PageRouter) => Promise<PageConnection<Client>>

const clientOver = <Client>(link: ClientLink<Record<never, never>>) =>
  createORPCClient(link as never) as Client

/** Calls the router directly. The transports are compared against this baseline. */
const memory: Connect = async <Client>(pages: PageRouter) => {
  const context = pages.openPage(() => {})
  const client = createRouterClient(pages.router, { context }) as Client
  return { client, close: async () => context.close() }
}

/** Adapts a Node port to emit the events of Electron's MessagePortMain. */
const asMainPort = (port: MessagePort): MainPort => ({
  on(event: 'message' | 'close', listener: (event: { data: unknown }) => void) {
    port.on(event, (data: unknown) => listener({ data }))
  },
  postMessage: message => port.postMessage(message),
  start: () => port.start(),
  close: () => port.close(),
})

const messagePort: Connect = async <Client>(pages: PageRouter) => {
  const { serve, logged } = serving(pages)
  const { port1: pageSide, port2: routerSide } = new MessageChannel()
  serve(overMessagePort(asMainPort(routerSide)))
  const ended = once(pageSide, 'close')
  const client = clientOver<Client>(new PortLink({ port: pageSide }))
  pageSide.start()
  const wire: TestSocket = {
    send: message => pageSide.postMessage(message),
    async ask(message) {
      const answer = once(pageSide, 'message')
      pageSide.postMessage(message)
      return JSON.parse(String((await answer)[0]))
    },
    drop: () => pageSide.close(),
    ended,
    logged,
  }
  return {
    client,
    wire,
    async close() {
      pageSide.close()
      await ended
    },
  }
}

const webSocket: Connect = async <Client>(pages: PageRouter) => {
  const { serve, logged } = serving(pages)
  const server = createServer()
  const sockets = new WebSocketServer({ server, maxPayload: MESSAGE_BYTES_MAX })
  sockets.on('connection', socket => {
    // ws reports an oversized message as an error and closes the socket.
    socket.on('error', () => undefined)
    serve(overWebSocket(socket))
  })
  server.listen(0, '127.0.0.1')
  await once(server, 'listening')
  const socket = new WebSocket(`ws://127.0.0.1:${(server.address() as AddressInfo).port}`)
  socket.binaryType = 'arraybuffer'
  const ended = once(socket, 'close')
  await once(socket, 'open')
  const wire: TestSocket = {
    send: message => socket.send(message),
    async ask(message) {
      const answer = once(socket, 'message')
      socket.send(message)
      return JSON.parse(String((await answer)[0]))
    },
    drop: () => socket.terminate(),
    ended,
    logged,
  }
  return {
    // ws implements the parts of the browser's WebSocket that the link uses.
    client: clientOver<Client>(new SocketLink({ websocket: socket as never })),
    wire,
    async close() {
      socket.terminate()
      sockets.close()
      await new Promise(resolve => server.close(resolve))
    },
  }
}

export const everyTransport: readonly [name: string, connect: Connect][] = [
  ['memory', memory],
  ['a message port', messagePort],
  ['a web socket', webSocket],
]

function serving(pages: PageRouter) {
  let text = ''
  const log = pino(ecsOptions({ name: 'test', version: '0' }, 'info'), { write: line => (text += line) })
  return { serve: servePages(pages, log), logged: () => text }
}
