import type { AnyRouter } from '@orpc/server'
import { RPCHandler } from '@orpc/server/message-port'
import type { OpenLine } from '../transport/line'
import { lineOver } from '../transport/message-port'

/** An in-memory terminal for tests. It uses real RPC over real message ports, and its connections can be cut. */
export interface MemoryTerminal {
  open: OpenLine
  /** The number of connections opened so far. */
  readonly opened: number
  /** Breaks the current connection from the terminal's side. */
  cut(): void
  /** While false, connection attempts fail. */
  reachable: boolean
}

/** @param router the contract's procedures; a test can omit those it does not need */
export function memoryTerminal(router: AnyRouter): MemoryTerminal {
  const handler = new RPCHandler(router)
  let farEnd: MessagePort | undefined
  let opened = 0
  const terminal: MemoryTerminal = {
    reachable: true,
    get opened() {
      return opened
    },
    open: async () => {
      if (!terminal.reachable) throw new Error('The terminal of this test is not reachable')
      const { port1, port2 } = new MessageChannel()
      handler.upgrade(port2)
      port2.start()
      farEnd = port2
      opened += 1
      return lineOver(port1)
    },
    cut: () => farEnd?.close(),
  }
  return terminal
}
