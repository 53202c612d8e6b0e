import { Refusal } from '#shared/contract/refusals'
import type { SessionStatus } from '#shared/users/session-contract'
import { statesOf } from '../../terminal/states'
import { type Base, type Implemented, signedIn } from './base'
import type { RouterPage } from './page'
import { type Practice, type RouterOptions, running } from './services'

const usersOf = ({ session: { practice } }: RouterPage, options: RouterOptions) =>
  (practice?.hasOwnUsers ? practice.services : running(options)).users

/** A session belongs to the real venue, even in training mode, unless the page has joined a backup's test copy. */
export const sessionRoutes = (base: Base, options: RouterOptions): Implemented<'session'> =>
  base.session.router({
    signIn: base.session.signIn.handler(async ({ input, context }) => {
      const session = await usersOf(context, options).signIn(input.username, input.password)
      if (!context.session.practice) options.standstill.vouch(input)
      context.session.token = session.token
      return { ...session, user: context.session.practice?.limit(session.user) ?? session.user }
    }),
    takeOver: base.session.takeOver.handler(async ({ input, context }) => {
      const { users, pins } = running(options)
      await pins.check(signedIn(context), input.username, input.pin, 'takes-over')
      const session = await users.admit(input.username, 'cashier')
      users.signOut(context.session.token ?? '')
      context.session.token = session.token
      return session
    }),
    resume: base.session.resume.handler(({ input, context }) => {
      const user = usersOf(context, options).whoIs(input.token)
      if (!user) throw new Refusal('NOT_SIGNED_IN', {})
      context.session.token = input.token
      return { token: input.token, user: context.session.practice?.limit(user) ?? user }
    }),
    signOut: base.session.signOut.handler(({ context }) => {
      if (context.session.token) usersOf(context, options).signOut(context.session.token)
      context.session.token = undefined
      return {}
    }),
    standing: base.session.standing.handler(({ context, signal }) => {
      const { token = '', practice } = context.session
      const told = usersOf(context, options).standing(token)
      if (!told) throw new Refusal('NOT_SIGNED_IN', {})
      const standings = statesOf(told, signal)
      return practice ? limitedBy(practice, standings) : standings
    }),
    changePassword: base.session.changePassword.handler(async ({ input, context }) => {
      const { token = '' } = context.session
      await running(options).users.changePassword(token, signedIn(context), input)
      options.standstill.vouch({ username: signedIn(context).username, password: input.password })
      return {}
    }),
    setLanguage: base.session.setLanguage.handler(async ({ input, context }) => {
      if (!context.session.practice) await running(options).users.setLanguage(signedIn(context), input)
      return {}
    }),
    setUp: base.session.setUp.handler(async ({ input, context }) => {
      const session = await running(options).users.setUp(input)
      await running(options).settings.raiseFor(session.user, 'changes')
      options.standstill.vouch(input)
      context.session.token = session.token
      return session
    }),
    setUpDemo: base.session.setUpDemo.handler(async () => ({ users: await running(options).setUpDemo() })),
  })

async function* limitedBy(
  { limit }: Practice,
  standings: AsyncIterable<SessionStatus>,
): AsyncGenerator<SessionStatus, void, void> {
  for await (const now of standings) yield now.is === 'open' ? { ...now, user: limit(now.user) } : now
}
