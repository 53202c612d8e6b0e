import type { Router } from '@orpc/server'
import type { contract } from '#shared/contract/index'
import { accessRoutes } from './access'
import { audienceRoutes } from './audience'
import { type Base, createBase } from './base'
import type { RouterPage } from './page'
import { withCapabilities } from './pass-on'
import { rescueRoutes } from './rescue'
import { type RouterOptions, running } from './services'
import { sessionRoutes } from './session'
import { standstillRoutes } from './standstill'
import { systemRoutes } from './system'
import { reachesOutOfCopy, trainingRoutes } from './training'

export type { Practice, StandstillService, TestOrigin, Training } from './services'

/** The implementation of every procedure that a page can call. */
export function createRouter(options: RouterOptions): AppRouter {
  const base: Base = createBase(options.services, options.log, path =>
    reachesOutOfCopy(path, Object.keys(own)),
  )
  // These routes manage a page's connection, or must respond before the terminal has started.
  const own = {
    system: systemRoutes(base, options),
    session: sessionRoutes(base, options),
    access: accessRoutes(base, options),
    rescue: rescueRoutes(base, options),
    standstill: standstillRoutes(base, options),
    training: trainingRoutes(base, options),
    audience: audienceRoutes(base, options),
  }
  return base.router(withCapabilities(own, { base, options }, () => running(options).routes))
}

/** The type is named because the inferred type is too long for a declaration file. */
export type AppRouter = Router<typeof contract, RouterPage>
