import { type Base, type Routes, signedIn } from './base'
import type { Page } from './page'
import { type RouterOptions, running } from './services'

/** These routes are written out, because the reading ones need to know who asks. */
export function notificationRoutes(base: Base, options: RouterOptions): Routes<'notifications'> {
  const routes = base.notifications
  const of = ({ session }: Page) => session.practice?.services ?? running(options)
  const done = () => ({})
  return routes.router({
    inbox: routes.inbox.handler(({ context, input, signal }) =>
      of(context).notifications.follow(signedIn(context).username, signal, input.language),
    ),
    markRead: routes.markRead.handler(({ context, input }) =>
      of(context).notifications.markRead(signedIn(context).username, input.notificationIds).then(done),
    ),
    address: routes.address.handler(({ context }) => ({
      email: of(context).replica.state.staff.get(signedIn(context).username)?.email,
    })),
    setAddress: routes.setAddress.handler(({ context, input }) =>
      of(context).notifications.setAddress(signedIn(context), input).then(done),
    ),
    subscriptions: routes.subscriptions.handler(async ({ context, input }) => ({
      subscriptions: await of(context).notifications.subscriptionsOf(input.username),
    })),
    subscribe: routes.subscribe.handler(({ context, input }) => of(context).notifications.subscribe(input)),
    unsubscribe: routes.unsubscribe.handler(({ context, input }) =>
      of(context).notifications.unsubscribe(input).then(done),
    ),
  })
}
