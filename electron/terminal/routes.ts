import type { Domain, ProcedureName, Service } from '#shared/contract/service'
import type { SessionUser } from '#shared/users/session-contract'

/** The user behind a call that writes, and who approved it. Managers and admins approve their own steps. */
export interface Caller extends SessionUser {
  approvedBy: string | undefined
  /** A cashier who works alone has approved her own step, with this reason. */
  aloneBecause?: string | undefined
}

/**
 * A method for each procedure of a domain. It is like that of `Service`, but may return at once, and gets two more
 * arguments: a signal that aborts when the page leaves, and a way to learn who asks.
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

/** The methods that serve these domains of the contract. The router passes each call on to the method of its name. */
export type Routes<Domains extends Domain> = { [D in Domains]: DomainRoutes<D> }
