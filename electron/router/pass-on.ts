import type { AnyContractProcedure } from '@orpc/contract'
import { contract } from '#shared/contract/index'
import type { Domain, ProcedureName, Service } from '#shared/contract/service'
import type { SessionUser } from '#shared/contract/session'
import { type Base, type Routes, signedIn } from './base'

interface Call {
  input: unknown
  context: { user: SessionUser | undefined }
}

/**
 * The routes of a domain. Each procedure that has no route of its `own` is passed on to the service's method of the same name.
 * The signature makes the compiler ask for exactly those methods; the loop inside cannot be typed name by name.
 */
export function passOn<D extends Domain, Own extends Partial<Routes<D>>>(
  base: Base,
  domain: D,
  service: () => NoInfer<Service<D, Exclude<ProcedureName<D>, keyof Own>, SessionUser>>,
  own: Own,
): Routes<D> {
  const builders = base[domain] as unknown as Record<
    string,
    { handler(serve: (call: Call) => unknown): unknown }
  >
  const methods = service as () => Record<string, (...given: unknown[]) => Promise<unknown>>
  const procedures: Record<string, AnyContractProcedure> = contract[domain]
  const passed = Object.entries(procedures).map(([name, procedure]) => {
    const writes = 'OUTCOME_UNKNOWN' in procedure['~orpc'].errorMap
    const serve = async ({ input, context }: Call) =>
      (await methods()[name]?.(...(writes ? [signedIn(context), input] : [input]))) ?? {}
    return [name, builders[name]?.handler(serve)]
  })
  return { ...Object.fromEntries(passed), ...own }
}
