import type { TerminalClient } from '#shared/contract/index'
import { createConnection, type Greet } from './connection'
import type { OpenLine } from './line'
import { overMessagePort } from './message-port'
import { toOwnHost } from './own-host'
import { rpcAddress, takePageKey } from './page-key'
import { overWebSocket } from './web-socket'

export type { ConnectionState, Greet } from './connection'
export { Disconnected, isCallFailure, TerminalFault } from './failures'
export { pause } from './waiting'

let way: OpenLine | undefined

/** Chooses how this page connects to its terminal: through the desktop bridge, or through the browser host with a key. */
function wayToTerminal(): OpenLine | undefined {
  if (way) return way
  const key = takePageKey()
  if (window.ticketcd) way = overMessagePort(window.ticketcd)
  else if (key) way = toOwnHost(key)
  return way
}

/** Whether this page has any means of connecting to a terminal. */
export function hasAccess(): boolean {
  return wayToTerminal() !== undefined
}

const connection = createConnection(async () => {
  const open = wayToTerminal()
  if (!open) throw new Error('This page has no key to a terminal')
  return open()
})

/** The client for this page's terminal. It survives reconnections, and its calls reject with a `CallFailure`. */
export const terminal: TerminalClient = connection.client

/** A hook that returns the state of the connection to the terminal. */
export const useConnection = connection.state

/** Opens the connection and keeps it open for the life of the page. */
export const startConnection = connection.start

/** Like `startConnection`, for the kiosk. In a customer's browser the page has no key, and the venue's server requires none. */
export function startAudienceConnection(greet: Greet): void {
  way = wayToTerminal() ?? overWebSocket(rpcAddress())
  connection.start(greet)
}

/** Overrides how the page connects to a terminal. The gallery calls this before the page starts. */
export function connectBy(open: OpenLine): void {
  way = open
}
