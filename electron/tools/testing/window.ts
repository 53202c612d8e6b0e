import { once } from 'node:events'
import type { Socket } from 'node:net'
import { createORPCClient } from '@orpc/client'
import { RPCLink } from '@orpc/client/websocket'
import { WebSocket } from 'ws'
import type { TerminalClient } from '#shared/contract/index'

/** A headless page, which talks to its terminal as the renderer does. */
export interface TestWindow {
  terminal: TerminalClient
  close(): Promise<void>
}

/**
 * Connects to a browser host, using the address that the host would open in a browser.
 * @param line an open connection to use if the host is on another computer
 */
export async function openWindow(address: string, line?: Socket): Promise<TestWindow> {
  const { origin, searchParams } = new URL(address)
  const rpc = new URL('/rpc', origin.replace(/^http/, 'ws'))
  rpc.search = searchParams.toString()
  const socket = new WebSocket(rpc, { origin, ...(line && { createConnection: () => line }) })
  socket.binaryType = 'arraybuffer'
  // Avoid the `once` helper, which would cause an unhandled rejection if the connection failed.
  const ended = new Promise<void>(resolve => socket.once('close', () => resolve()))
  // ws implements the parts of the browser's WebSocket that the link uses.
  const terminal: TerminalClient = createORPCClient(new RPCLink({ websocket: socket as never }))
  await once(socket, 'open')
  return {
    terminal,
    async close() {
      socket.close()
      await ended
    },
  }
}
