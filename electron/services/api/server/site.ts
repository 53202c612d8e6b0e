import type { IncomingMessage, ServerResponse } from 'node:http'
import type { Duplex } from 'node:stream'

/** Something that the venue's server serves, such as the API. It decides itself whom it admits. */
export interface Site {
  /** Whether a path is this site's now. The first site that says so gets the request; without one the answer is 404. */
  serves(path: string): boolean
  request(request: IncomingMessage, response: ServerResponse): void | Promise<void>
  /** A request for a WebSocket. The server destroys the socket when it stops. */
  upgrade(request: IncomingMessage, socket: Duplex, head: Buffer): void | Promise<void>
  /** Called when the server has stopped, and all connections are gone. */
  close(): void | Promise<void>
}

/** The path of a request as it was sent: without its query, and not decoded. */
export const pathOf = ({ url = '' }: IncomingMessage): string => url.split('?', 1)[0] ?? ''
