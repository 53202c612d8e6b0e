import type { AnyContractProcedure } from '@orpc/contract'
import { contract } from '#shared/contract/index'
import type { ProcedureMeta } from '#shared/contract/procedure'
import { Refusal } from '#shared/contract/refusals'
import type { Domain } from '#shared/contract/service'
import type { StepName } from '#shared/orders/steps'
import { mayCall } from '#shared/users/roles'
import type { SessionUser } from '#shared/users/session-contract'
import type { Approvals } from '../../services/users/approvals'
import { needsNewerFormat } from '../../terminal/format-version'
import type { Caller, Routes } from '../../terminal/routes'
import type { OfflineServices } from '../capabilities'
import { type Base, type Implemented, signedIn } from './base'
import type { RouterPage } from './page'
import { type RouterOptions, running } from './services'

interface ForwardedCall {
  input: Partial<Record<'approval' | 'orderId' | 'basketId' | 'eventId' | 'operationId', string>>
  context: RouterPage & { user: SessionUser | undefined }
  signal: AbortSignal | undefined
}

type ByName<T> = Record<string, T | undefined>
type Builders = ByName<{ handler(serve: (call: ForwardedCall) => unknown): unknown }>
type ForwardedMethods = ByName<(...given: unknown[]) => unknown>

/**
 * Adds the contract's remaining domains to `ownRoutes`. Each procedure is forwarded to the method of the same name in a
 * capability's routes. The loops cannot give each procedure its own type.
 *
 * @param routes the counter's routes; the compiler reports any domain that no capability serves
 */
export function withCapabilities<Own extends Partial<Record<Domain, unknown>>>(
  ownRoutes: Own,
  { base, options }: { base: Base; options: RouterOptions },
  routes: () => Routes<Exclude<Domain, keyof Own | keyof OfflineServices>>,
): { [D in Domain]: Implemented<D> } {
  const implement = (domain: Domain) => {
    const procedures: Record<string, AnyContractProcedure> = contract[domain]
    const builders = base[domain] as unknown as Builders
    const served = Object.entries(procedures).map(([name, procedure]) => {
      const serve = async (call: ForwardedCall) => {
        const training = call.context.session.practice?.services
        if (procedure['~orpc'].meta.isOfOfflineService && !training) {
          const offlineServices = (await options.offlineServices()) as unknown as ByName<{
            routes: ForwardedMethods
          }>
          return (
            (await offlineServices[domain]?.routes[name]?.(call.input, call.context.user, call.signal)) ?? {}
          )
        }
        const methods = ((training?.routes ?? routes()) as ByName<ForwardedMethods>)[domain]
        // Training mode has only the capabilities needed at the counter.
        if (!methods) throw new Refusal('FORBIDDEN', { needs: 'manager' })
        if (call.input?.eventId) await (training ?? running(options)).replica.open([call.input.eventId])
        const given = argumentsOf(call, procedure['~orpc'].meta, (training ?? running(options)).approvals)
        const pass = async () =>
          (await methods[name]?.(...given, call.signal, () => signedIn(call.context))) ?? {}
        return pass().catch(async failure => {
          // We only learn that a price or plan needs a newer format version when its transaction fails. Upgrade now if
          // the venue can do so automatically.
          const mayRise = !training && needsNewerFormat(failure)
          if (mayRise && (await running(options).settings.raiseFor(signedIn(call.context), 'ownHalls')))
            return pass()
          throw failure
        })
      }
      return [name, builders[name]?.handler(serve)]
    })
    return Object.fromEntries(served)
  }
  const domains = Object.keys(contract) as Domain[]
  return Object.fromEntries(domains.map(domain => [domain, ownRoutes[domain] ?? implement(domain)])) as never
}

function argumentsOf(
  { input, context }: ForwardedCall,
  { writes, step }: ProcedureMeta,
  approvals: Approvals,
): unknown[] {
  if (!writes) return [input]
  const user = signedIn(context)
  if (!step) return [user, input]
  const { approval: _spent, ...request } = input
  return [{ ...user, ...approverOf(user, step, input, approvals) }, request]
}

/**
 * Returns the step's approver: the user if their role is high enough, otherwise the supervisor who gave `input.approval`.
 * The service decides whether the step needs approval.
 */
function approverOf(
  user: SessionUser,
  step: StepName,
  input: ForwardedCall['input'],
  approvals: Approvals,
): Pick<Caller, 'approvedBy' | 'aloneBecause'> {
  if (mayCall('manager', user.role)) return { approvedBy: user.username }
  const { approval, eventId = '', basketId = eventId, orderId: about = basketId, operationId = about } = input
  const by =
    approval === undefined ? undefined : approvals.whoApproved(approval, { for: step, about, operationId })
  return { approvedBy: by?.username, aloneBecause: by?.aloneBecause }
}
