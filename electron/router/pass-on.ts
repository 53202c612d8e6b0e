import type { AnyContractProcedure } from '@orpc/contract'
import { contract } from '#shared/contract/index'
import type { ProcedureMeta } from '#shared/contract/procedure'
import type { Domain, ProcedureName, Service } from '#shared/contract/service'
import type { SessionUser } from '#shared/users/session-contract'
import { mayCall } from '#shared/users/roles'
import type { StepName } from '#shared/users/yes'
import { Refusal } from '#shared/contract/refusals'
import type { Approved } from '../services/selling/seller'
import { type Base, type Routes, signedIn } from './base'
import type { Page } from './page'
import { type CounterServices, type RouterOptions, running, type Services } from './services'

/** Like `Service`, but a method may return synchronously, and gets a signal that aborts when the page leaves. */
export type Served<D extends Domain, By> = {
  [Name in ProcedureName<D>]: Service<D, Name, By>[Name] extends (
    ...given: infer Given
  ) => Promise<infer Said>
    ? (...given: [...Given, signal: AbortSignal | undefined]) => Sent<Said> | Promise<Sent<Said>>
    : never
}
type Sent<Said> = Said extends AsyncIterable<infer Item> ? AsyncIterable<Item> : Said

/** The domains that need more than a counter's services. A training refuses them. */
const beyondCounter = [
  'reports',
  'mail',
  'summaries',
  'backups',
  'cluster',
  'proof',
  'organisers',
  'logs',
  'readiness',
  'invitations',
  'updates',
  'houseServer',
  'apiKeys',
  'admin',
  'secondCashier',
] as const satisfies Domain[]
type ServicesOf<D extends Domain> = D extends (typeof beyondCounter)[number] ? Services : CounterServices

/** Says which methods of the running services serve a domain. The compiler asks for one for each procedure. */
export type Passed<D extends Domain> = (services: ServicesOf<D>) => Served<D, SessionUser & Approved>

interface Call {
  input: Partial<Record<'approval' | 'orderId' | 'basketId' | 'operationId', string>>
  context: Page & { user: SessionUser | undefined }
  signal: AbortSignal | undefined
}

/**
 * Makes the routes of a domain: each procedure is passed on to the method of its name. The loop cannot be typed name by
 * name.
 */
export const passingOn =
  (base: Base, options: RouterOptions) =>
  <D extends Domain>(domain: D, passed: Passed<D>): Routes<D> => {
    const builders = base[domain] as unknown as Record<
      string,
      { handler(serve: (call: Call) => unknown): unknown }
    >
    const procedures: Record<string, AnyContractProcedure> = contract[domain]
    const routes = Object.entries(procedures).map(([name, procedure]) => {
      const serve = async (call: Call) => {
        const services = servicesFor(domain, call.context, options)
        const methods = passed(services as ServicesOf<D>) as unknown as Record<
          string,
          (...given: unknown[]) => unknown
        >
        return (
          (await methods[name]?.(...argumentsOf(call, procedure['~orpc'].meta, services), call.signal)) ?? {}
        )
      }
      return [name, builders[name]?.handler(serve)]
    })
    return Object.fromEntries(routes)
  }

/** The real terminal's services, or those of the training that the page has joined. */
function servicesFor(domain: Domain, { session }: Page, options: RouterOptions): CounterServices {
  if (!session.practice) return running(options)
  if (beyondCounter.some(name => name === domain)) throw new Refusal('FORBIDDEN', { needs: 'manager' })
  return session.practice.services
}

function argumentsOf(
  { input, context }: Call,
  { writes, step }: ProcedureMeta,
  services: CounterServices,
): unknown[] {
  if (!writes) return [input]
  const user = signedIn(context)
  if (!step) return [user, input]
  const { approval: _spent, ...wish } = input
  return [{ ...user, ...whoseYes(user, step, input, services) }, wish]
}

/**
 * Who approves the step: the user, if their role is high enough, else the supervisor behind `input.approval`. The
 * service decides whether the step needs approval.
 */
function whoseYes(
  user: SessionUser,
  step: StepName,
  input: Call['input'],
  { approvals }: CounterServices,
): Pick<Approved, 'approvedBy' | 'aloneBecause'> {
  if (mayCall('manager', user.role)) return { approvedBy: user.username }
  const { approval, basketId = '', orderId: about = basketId, operationId = about } = input
  const by =
    approval === undefined ? undefined : approvals.whoApproved(approval, { for: step, about, operationId })
  return { approvedBy: by?.username, aloneBecause: by?.aloneBecause }
}
