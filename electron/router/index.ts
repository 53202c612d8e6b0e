import type { Router } from '@orpc/server'
import type { contract } from '#shared/contract/index'
import { accessRoutes } from './access'
import { adminRoutes } from './admin'
import { approvalsRoutes } from './approvals'
import { backupsRoutes } from './backups'
import { createBase } from './base'
import { basketsRoutes } from './baskets'
import { blocksRoutes } from './blocks'
import { clusterRoutes } from './cluster'
import { customersRoutes } from './customers'
import { eventsRoutes } from './events'
import { invitationsRoutes } from './invitations'
import { ordersRoutes } from './orders'
import type { Page } from './page'
import { paperRoutes } from './paper'
import { passOn } from './pass-on'
import { proofRoutes } from './proof'
import { readinessRoutes } from './readiness'
import { reportsRoutes } from './reports'
import { rescueRoutes } from './rescue'
import { sellingRoutes } from './selling'
import { type RouterOptions, running } from './services'
import { sessionRoutes } from './session'
import { summariesRoutes } from './summaries'
import { systemRoutes } from './system'
import { usersRoutes } from './users'

export type { Services } from './services'

/** Everything a page may ask, implemented. */
export function createRouter(options: RouterOptions): AppRouter {
  const base = createBase(options.services, options.log)
  return base.router({
    system: systemRoutes(base, options),
    session: sessionRoutes(base, options),
    users: usersRoutes(base, options),
    events: eventsRoutes(base, options),
    selling: sellingRoutes(base, options),
    baskets: basketsRoutes(base, options),
    blocks: blocksRoutes(base, options),
    orders: ordersRoutes(base, options),
    paper: paperRoutes(base, options),
    reports: reportsRoutes(base, options),
    codes: passOn(base, 'codes', () => running(options).codes, {}),
    approvals: approvalsRoutes(base, options),
    settings: passOn(base, 'settings', () => running(options).settings, {}),
    summaries: summariesRoutes(base, options),
    backups: backupsRoutes(base, options),
    customers: customersRoutes(base, options),
    cluster: clusterRoutes(base, options),
    proof: proofRoutes(base, options),
    readiness: readinessRoutes(base, options),
    rescue: rescueRoutes(base, options),
    access: accessRoutes(base, options),
    invitations: invitationsRoutes(base, options),
    admin: adminRoutes(base, options),
  })
}

/** Named, because written out it is longer than the compiler puts into a declaration. */
export type AppRouter = Router<typeof contract, Page>
