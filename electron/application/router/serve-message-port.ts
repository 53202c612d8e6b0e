import type { PagePort } from './serve'

/** The subset of Electron's MessagePortMain that we use. */
export interface MainPort {
  on(event: 'message', listener: (event: { data: unknown }) => void): unknown
  on(event: 'close', listener: () => void): unknown
  postMessage(message: unknown): void
  start(): void
  close(): void
}

/** Wraps a page connected by a MessagePort. Starts the port, which delivers any queued messages. */
export function overMessagePort(port: MainPort): PagePort {
  const closeListeners = new Set<() => void>()
  const closed = () => {
    for (const listener of closeListeners) listener()
    closeListeners.clear()
  }
  port.on('close', closed)
  return {
    async send(message) {
      port.postMessage(message)
    },
    onMessage(listener) {
      port.on('message', event => listener(event.data))
      port.start()
    },
    onClose(listener) {
      closeListeners.add(listener)
    },
    close() {
      port.close()
      // When a port is closed, only its other end gets the close event.
      closed()
    },
  }
}
