import { Refusal } from '#shared/contract/refusals'
import { type Base, type Routes, signedIn } from './base'
import type { Page } from './page'
import { type RouterOptions, running } from './services'

/** What an organiser reads depends on who they are, so these calls are passed on with their caller. */
export function ownEventsRoutes(base: Base, options: RouterOptions): Routes<'ownEvents'> {
  const serviceFor = ({ session }: Page) => {
    if (session.practice) throw new Refusal('FORBIDDEN', { needs: 'manager' })
    return running(options).ownEvents
  }
  return base.ownEvents.router({
    list: base.ownEvents.list.handler(({ context }) => serviceFor(context).list(signedIn(context))),
    read: base.ownEvents.read.handler(({ context, input }) =>
      serviceFor(context).read(signedIn(context), input),
    ),
    sell: base.ownEvents.sell.handler(({ context, input }) =>
      serviceFor(context).sell(signedIn(context), input),
    ),
  })
}
