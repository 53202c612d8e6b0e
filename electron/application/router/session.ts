import { Refusal } from '#shared/contract/refusals'
import { asTrainee } from '#shared/training/trainee'
import type { SessionStatus } from '#shared/users/session-contract'
import { statesOf } from '../../terminal/states'
import { type Base, type Implemented, signedIn } from './base'
import { type RouterOptions, running } from './services'

/** A session always belongs to the real venue, but cannot change the venue's data while the page is in training mode. */
export const sessionRoutes = (base: Base, options: RouterOptions): Implemented<'session'> =>
  base.session.router({
    signIn: base.session.signIn.handler(async ({ input, context }) => {
      const session = await running(options).users.signIn(input.username, input.password)
      context.session.token = session.token
      return session
    }),
    takeOver: base.session.takeOver.handler(async ({ input, context }) => {
      if (context.session.practice) throw new Refusal('FORBIDDEN', { needs: 'cashier' })
      const { users, pins } = running(options)
      await pins.check(signedIn(context), input.username, input.pin, 'takes-over')
      const session = await users.admit(input.username, 'cashier')
      users.signOut(context.session.token ?? '')
      context.session.token = session.token
      return session
    }),
    resume: base.session.resume.handler(({ input, context }) => {
      const user = running(options).users.whoIs(input.token)
      if (!user) throw new Refusal('NOT_SIGNED_IN', {})
      context.session.token = input.token
      return { token: input.token, user: context.session.practice ? asTrainee(user) : user }
    }),
    signOut: base.session.signOut.handler(({ context }) => {
      if (context.session.token) running(options).users.signOut(context.session.token)
      context.session.token = undefined
      return {}
    }),
    standing: base.session.standing.handler(({ context, signal }) => {
      const { token = '' } = context.session
      const told = running(options).users.standing(token)
      if (!told) throw new Refusal('NOT_SIGNED_IN', {})
      const standings = statesOf(told, signal)
      return context.session.practice ? ofTrainee(standings) : standings
    }),
    changePassword: base.session.changePassword.handler(async ({ input, context }) => {
      const { token = '', practice } = context.session
      if (practice) throw new Refusal('FORBIDDEN', { needs: 'cashier' })
      await running(options).users.changePassword(token, signedIn(context), input)
      return {}
    }),
    setLanguage: base.session.setLanguage.handler(async ({ input, context }) => {
      if (!context.session.practice) await running(options).users.setLanguage(signedIn(context), input)
      return {}
    }),
    setUp: base.session.setUp.handler(async ({ input, context }) => {
      const session = await running(options).users.setUp(input)
      await running(options).settings.raiseFor(session.user, 'changes')
      context.session.token = session.token
      return session
    }),
    setUpDemo: base.session.setUpDemo.handler(async () => ({ users: await running(options).setUpDemo() })),
  })

async function* ofTrainee(
  standings: AsyncIterable<SessionStatus>,
): AsyncGenerator<SessionStatus, void, void> {
  for await (const now of standings) yield now.is === 'open' ? { ...now, user: asTrainee(now.user) } : now
}
