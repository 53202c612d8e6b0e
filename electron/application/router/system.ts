import { Refusal } from '#shared/contract/refusals'
import type { Base, Implemented } from './base'
import { type RouterOptions, running } from './services'

export const systemRoutes = (base: Base, options: RouterOptions): Implemented<'system'> =>
  base.system.router({
    welcome: base.system.welcome.handler(({ context }) =>
      (context.session.practice?.services ?? running(options)).welcome(),
    ),
    status: base.system.status.handler(({ input, context, signal }) =>
      (context.session.practice ?? options).status.feed.follow(input.resume, signal),
    ),
    end: base.system.end.handler(() => {
      if (options.status.current.closing) options.end()
      return {}
    }),
    endDemo: base.system.endDemo.handler(() => {
      if (running(options).welcome().demoUsers.length === 0) throw new Refusal('DEMONSTRATION_ONLY', {})
      if (!options.runsNodes()) throw new Refusal('DEMO_IS_SHARED', {})
      options.startEmpty()
      return {}
    }),
    stayOpen: base.system.stayOpen.handler(() => {
      options.status.stayOpen()
      return {}
    }),
  })
