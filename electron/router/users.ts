import { Refusal } from '#shared/errors/refusals'
import { type Base, type Routes, signedIn } from './base'
import { passOn } from './pass-on'
import { type RouterOptions, running } from './services'

export const usersRoutes = (base: Base, options: RouterOptions): Routes<'users'> =>
  passOn(base, 'users', () => running(options).users, {
    list: base.users.list.handler(() => running(options).users.list()),
    setPin: base.users.setPin.handler(async ({ input, context }) => {
      const by = signedIn(context)
      // Their own is set with their password.
      if (input.username === by.username) throw new Refusal('OWN_ACCOUNT', {})
      await running(options).pins.set(by, input)
      return {}
    }),
  })
