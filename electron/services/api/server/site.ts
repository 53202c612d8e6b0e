import type { IncomingMessage, ServerResponse } from 'node:http'
import type { Duplex } from 'node:stream'

/** A site on the venue's server, such as the API. Each site does its own access control. */
export interface Site {
  /** A request goes to the first site that currently serves its path. If there is no such site, the response is 404. */
  serves(path: string): boolean
  request(request: IncomingMessage, response: ServerResponse): void | Promise<void>
  /** Handles a WebSocket upgrade request. The server destroys the socket when it stops. */
  upgrade(request: IncomingMessage, socket: Duplex, head: Buffer): void | Promise<void>
  /** Called when the server has stopped, and all connections are gone. */
  close(): void | Promise<void>
}

/** The path of a request as it was sent: without its query, and not decoded. */
export const pathOf = ({ url = '' }: IncomingMessage): string => url.split('?', 1)[0] ?? ''
