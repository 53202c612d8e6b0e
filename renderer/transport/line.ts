import type { ClientLink } from '@orpc/client'

/** Calls need no context, because the terminal identifies the page by its connection. */
export type NoContext = Record<never, never>

/** A single underlying connection to the terminal, which lasts until it breaks. */
export interface TransportConnection {
  readonly link: ClientLink<NoContext>
  /** Aborts when the line has broken or was closed, before any call on it rejects for that reason. */
  readonly broken: AbortSignal
  close(): void
}

/** Opens a line. Rejects if the terminal is unreachable, or with `ForeignTerminal` if another server answers. */
export type OpenLine = () => Promise<TransportConnection>

/** A different server answers at the address of this page's terminal. */
export class ForeignTerminal extends Error {
  override readonly name = 'ForeignTerminal'
}
