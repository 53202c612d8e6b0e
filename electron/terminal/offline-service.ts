import type { Domain, ProcedureName, Service } from '#shared/contract/service'
import type { SessionUser } from '#shared/users/session-contract'
import type { Terminal } from './capability'
import type { Uses } from './uses'

/**
 * The dependencies that an offline service starts with. An offline service is the part of a capability that works from
 * the till's own files before the cluster has responded. The service is passed to its capability once the terminal is up.
 */
export type OwnFiles = Pick<Terminal, 'ownDir' | 'log' | 'running'> & Uses<'clock'>

/** A method for each `withoutCluster` procedure of a domain. Each method does its own authorisation. */
export type OfflineServiceRoutes<D extends Domain> = {
  [Name in ProcedureName<D>]: Service<D, Name>[Name] extends (input: infer Input) => Promise<infer Said>
    ? (
        input: Input,
        user?: SessionUser,
        signal?: AbortSignal,
      ) => Said extends AsyncIterable<infer Item> ? AsyncGenerator<Item, void, void> : Promise<Said>
    : never
}
