import type { ClientLink } from '@orpc/client'

/** Calls need no context, because the terminal identifies the page by its connection. */
export type NoContext = Record<never, never>

/** A single underlying connection to the terminal, which lasts until it breaks. */
export interface TransportConnection {
  readonly link: ClientLink<NoContext>
  /** Aborts when the connection breaks or is closed. This always happens before the affected calls reject. */
  readonly broken: AbortSignal
  close(): void
}

/** Opens a connection. Rejects if the terminal is unreachable, and throws `ForeignTerminal` if another server answers. */
export type OpenLine = () => Promise<TransportConnection>

/** A different server answers at the address of this page's terminal. */
export class ForeignTerminal extends Error {
  override readonly name = 'ForeignTerminal'
}
