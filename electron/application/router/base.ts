import { ValidationError } from '@orpc/contract'
import { type ImplementerInternalWithMiddlewares, implement, ORPCError, type Router } from '@orpc/server'
import { contract } from '#shared/contract/index'
import { isRefusal, Refusal, refusals } from '#shared/contract/refusals'
import { mayCall, type RequiredRole, type Role } from '#shared/users/roles'
import type { SessionUser } from '#shared/users/session-contract'
import { ClusterFailure } from '../../cluster/etcd/model'
import type { Log } from '../../platform/logging/log'
import { refusalOf } from '../../terminal/refusing'
import type { Services } from '../capabilities'
import type { RouterPage } from './page'
import { isFeed } from './serve'

/** The contract's implementer, which puts the page's user in each procedure's context. */
export type Base = ImplementerInternalWithMiddlewares<
  typeof contract,
  RouterPage,
  RouterPage & { user: SessionUser | undefined }
>

/** The implemented procedures of one domain. The type is named because the inferred type is too long for a declaration file. */
export type Implemented<Domain extends keyof typeof contract> = Router<(typeof contract)[Domain], RouterPage>

/**
 * The base of every procedure: checks the page's role and turns failures into the contract's errors.
 * @param isOnlyReal whether a procedure is refused to a page that has joined a copy of the venue
 */
export function createBase(
  services: () => Services | undefined,
  log: Log,
  isOnlyReal = (_path: readonly string[]) => true,
): Base {
  return implement(contract)
    .$context<RouterPage>()
    .use(async ({ context, next, procedure, path }) => {
      const needs = procedure['~orpc'].meta.needs
      const whoAsks = () => {
        const { token, practice } = context.session
        const venue = practice?.hasOwnUsers ? practice.services : services()
        const who = token === undefined ? undefined : venue?.users.whoIs(token)
        return who && practice ? practice.limit(who) : who
      }
      const user = whoAsks()
      const admits = (who: SessionUser | undefined) =>
        context.guest ? needs === 'audience' : mayCall(needs, who?.role)
      if (!admits(user)) throw toOrpc(denial(needs, context, user))
      if (context.session.practice && isOnlyReal(path))
        throw toOrpc(new Refusal('FORBIDDEN', { needs: 'admin' }))
      try {
        const answer = await next({ context: { user } })
        if (needs === 'anyone' || !isFeed(answer.output)) return answer
        return { ...answer, output: during(answer.output, () => admits(whoAsks())) }
      } catch (error) {
        throw toOrpc(error, failure => {
          log.error(
            { 'event.action': 'procedure-failed', 'url.path': path.join('.'), err: failure },
            'a page’s request failed because of a bug',
          )
        })
      }
    })
}

function denial(needs: RequiredRole, { guest }: RouterPage, user: SessionUser | undefined): Refusal {
  if (!guest && !user) return new Refusal('NOT_SIGNED_IN', {})
  if (needs === 'audience') return new Refusal('FORBIDDEN', { needs: 'customer' })
  return new Refusal('FORBIDDEN', { needs: needs === 'anyone' || needs === 'signed-in' ? 'cashier' : needs })
}

/**
 * Forwards `feed` for as long as the user is allowed to follow it. If the page reopens the feed, it is told why the feed
 * ended. Feed errors are converted to contract errors, just as procedure errors are.
 */
async function* during(feed: AsyncIterable<unknown>, isAllowed: () => boolean): AsyncGenerator<unknown> {
  try {
    for await (const item of feed) {
      if (!isAllowed()) return
      yield item
    }
  } catch (error) {
    throw toOrpc(error)
  }
}

/** The signed-in user, for a procedure that requires one. The middleware has already rejected anonymous callers. */
export function signedIn(context: { user: SessionUser | undefined }): SessionUser {
  if (!context.user) throw new Refusal('NOT_SIGNED_IN', {})
  return context.user
}

/** Like `signedIn`, for the part of a procedure that needs a higher role. @throws Refusal `FORBIDDEN` */
export function signedInAs(
  context: { user: SessionUser | undefined },
  needs: Exclude<Role, 'customer'>,
): SessionUser {
  const user = signedIn(context)
  if (!mayCall(needs, user.role)) throw new Refusal('FORBIDDEN', { needs })
  return user
}

/** The only place where application errors are converted to contract errors. */
export function toOrpc(error: unknown, onBug: (error: unknown) => void = () => {}): unknown {
  if (error instanceof ClusterFailure) return toOrpc(refusalOf(error))
  if (isRefusal(error)) {
    return new ORPCError(error.code, {
      defined: true,
      status: refusals[error.code].status,
      data: error.data,
      message: error.code,
      cause: error,
    })
  }
  if (error instanceof ORPCError && error.defined) return error
  const asked = inputIssues(error)
  if (asked) return toOrpc(new Refusal('BAD_REQUEST', { issues: asked }))
  onBug(error)
  return error
}

/** Returns the validation issues if a page's input was invalid, and undefined for any other error, even invalid output. */
function inputIssues(error: unknown): { path: string; message: string }[] | undefined {
  if (!(error instanceof ORPCError) || error.code !== 'BAD_REQUEST') return undefined
  if (!(error.cause instanceof ValidationError)) return undefined
  return error.cause.issues.map(({ path = [], message }) => ({
    path: path.map(step => String(typeof step === 'object' ? step.key : step)).join('.'),
    message,
  }))
}
