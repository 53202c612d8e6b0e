import type { Domain, ProcedureName, Service } from '#shared/contract/service'
import type { SessionUser } from '#shared/users/session-contract'

/** The user who makes a call that writes, and who approved the call. Managers and admins approve their own steps. */
export interface Caller extends SessionUser {
  approvedBy: string | undefined
  /** The reason given by a cashier who works alone and has approved their own step. */
  aloneBecause?: string | undefined
}

/**
 * A method for each procedure of a domain. Like a `Service` method, but it may return synchronously and takes two more
 * arguments: a signal that aborts when the page disconnects, and a way to identify the caller.
 */
export type DomainRoutes<D extends Domain, By = Caller> = {
  [Name in ProcedureName<D>]: Service<D, Name, By>[Name] extends (
    ...given: infer Given
  ) => Promise<infer Said>
    ? (
        ...given: [...Given, signal: AbortSignal | undefined, asker: () => SessionUser]
      ) => RouteOutput<Said> | Promise<RouteOutput<Said>>
    : never
}
type RouteOutput<Said> = Said extends AsyncIterable<infer Item> ? AsyncIterable<Item> : Said

/** The methods that serve these domains of the contract. The router passes each call to the method of the same name. */
export type Routes<Domains extends Domain> = { [D in Domains]: DomainRoutes<D> }
