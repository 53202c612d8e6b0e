import type { AnyContractProcedure } from '@orpc/contract'
import { contract } from '#shared/contract/index'
import { Refusal } from '#shared/contract/refusals'
import type { Log } from '../../platform/logging/log'
import { discreet } from '../../services/audience/discreet'
import type { Origin } from '../../services/audience/service'
import type { DomainRoutes } from '../../terminal/routes'
import type { Services } from '../capabilities'
import { type Base, createBase, type Implemented } from './base'
import { openPage, type RouterPage } from './page'
import type { PageRouter } from './serve'
import { type RouterOptions, running } from './services'

type KioskProcedureName = keyof typeof contract.audience
type KioskMethod = (input: unknown, signal: AbortSignal | undefined) => unknown
type KioskCall = { input: unknown; context: RouterPage; signal: AbortSignal | undefined }

/** The compiler requires a method for each procedure. The methods receive no user, because the visit tracks its own customer. */
type KioskMethods = {
  [Own in KioskProcedureName]: DomainRoutes<'audience', never>[Own] extends (
    ...given: infer Given
  ) => infer Said
    ? (
        ...given: Given extends [unknown, infer Input, infer Signal, unknown]
          ? [Input, Signal]
          : Given extends [...infer Asked, unknown]
            ? Asked
            : never
      ) => Said
    : never
}

/** A page calls these procedures automatically, so they do not count as user activity. */
const unprompted: readonly string[] = [
  'purchases',
  'find',
  'wishes',
  'welcome',
  'picture',
  'rejoin',
  'events',
  'inventory',
  'visit',
  'inbox',
] satisfies KioskProcedureName[]

/** Forwards each procedure to the page's visit. The loop cannot give each procedure its own type. */
export function audienceRoutes(
  base: Base,
  options: Pick<RouterOptions, 'services'>,
): Implemented<'audience'> {
  const builders = base.audience as unknown as Record<
    string,
    { handler(serve: (call: KioskCall) => unknown): unknown }
  >
  const procedures: Record<string, AnyContractProcedure> = contract.audience
  const routes = Object.keys(procedures).map(name => {
    const serve = async ({ input, context: { guest, closed }, signal }: KioskCall) => {
      if (!guest) throw new Refusal('FORBIDDEN', { needs: 'customer' })
      const audience = await running(options).audience()
      const methods: KioskMethods = audience.visitOf(guest, closed, !unprompted.includes(name))
      try {
        return (await (methods[name as KioskProcedureName] as KioskMethod)(input, signal)) ?? {}
      } catch (error) {
        throw discreet(error)
      }
    }
    return [name, builders[name]?.handler(serve)]
  })
  return Object.fromEntries(routes)
}

/** Serves the pages on one network device. Their router exposes only the `audience` procedures. */
export function audiencePages(services: Services, log: Log): (guest: Origin) => PageRouter {
  const options = { services: () => services }
  const router = { audience: audienceRoutes(createBase(options.services, log), options) }
  return guest => ({ router, openPage: () => openPage(() => {}, guest) })
}
