import type { Base, Routes } from './base'
import { type RouterOptions, running } from './services'

export const systemRoutes = (base: Base, options: RouterOptions): Routes<'system'> =>
  base.system.router({
    welcome: base.system.welcome.handler(() => running(options).welcome()),
    status: base.system.status.handler(({ input, signal }) =>
      options.status.feed.follow(input.resume, signal),
    ),
    end: base.system.end.handler(() => {
      if (options.status.current.closing) options.end()
      return {}
    }),
    stayOpen: base.system.stayOpen.handler(() => {
      options.status.stayOpen()
      return {}
    }),
  })
