import type { Router } from '@orpc/server'
import type { contract } from '#shared/contract/index'
import { accessRoutes } from './access'
import { audienceRoutes } from './audience'
import { createBase } from './base'
import { admin, backups, cluster, houseServer, invitations, proof, updates } from './care'
import { baskets, blocks, cardTerminal, customers, drawers, orders, paper, selling } from './counter'
import { notificationRoutes } from './notifications'
import { approvals, events, halls, reports, summaries, users } from './office'
import { ownEventsRoutes } from './own-events'
import type { Page } from './page'
import { passingOn } from './pass-on'
import { rescueRoutes } from './rescue'
import type { RouterOptions } from './services'
import { sessionRoutes } from './session'
import { statesOf } from '../terminal/states'
import { systemRoutes } from './system'
import { trainingRoutes } from './training'

export type { Practice, Services, Training } from './services'

/** Everything a page may ask, implemented. */
export function createRouter(options: RouterOptions): AppRouter {
  const base = createBase(options.services, options.log)
  const passOn = passingOn(base, options)
  return base.router({
    system: systemRoutes(base, options),
    session: sessionRoutes(base, options),
    users: passOn('users', users),
    events: passOn('events', events),
    halls: passOn('halls', halls),
    moves: passOn('moves', ({ moves }) => moves),
    selling: passOn('selling', selling),
    baskets: passOn('baskets', baskets),
    blocks: passOn('blocks', blocks),
    orders: passOn('orders', orders),
    drawers: passOn('drawers', drawers),
    paper: passOn('paper', paper),
    mail: passOn('mail', ({ mail }) => mail),
    cardTerminal: passOn('cardTerminal', cardTerminal),
    signing: passOn('signing', ({ signing }) => signing),
    reports: passOn('reports', reports),
    codes: passOn('codes', ({ codes }) => codes),
    approvals: passOn('approvals', approvals),
    settings: passOn('settings', ({ settings }) => settings),
    summaries: passOn('summaries', summaries),
    backups: passOn('backups', backups),
    customers: passOn('customers', customers),
    notifications: notificationRoutes(base, options),
    people: passOn('people', ({ customers }) => customers),
    cluster: passOn('cluster', cluster),
    proof: passOn('proof', proof),
    readiness: passOn('readiness', ({ readiness }) => readiness),
    rescue: rescueRoutes(base, options),
    access: accessRoutes(base, options),
    invitations: passOn('invitations', invitations),
    updates: passOn('updates', updates),
    houseServer: passOn('houseServer', houseServer),
    apiKeys: passOn('apiKeys', ({ apiKeys }) => apiKeys),
    admin: passOn('admin', admin),
    organisers: passOn('organisers', ({ organisers }) => organisers),
    ownEvents: ownEventsRoutes(base, options),
    logs: passOn('logs', ({ logs }) => logs),
    training: trainingRoutes(base, options),
    secondCashier: passOn('secondCashier', ({ secondCashier: { turn, watch } }) => ({
      turn,
      state: ({ eventInView }, signal) => statesOf(watch(eventInView, signal), signal),
    })),
    foyer: passOn('foyer', ({ foyer }) => foyer),
    audience: audienceRoutes(base, options),
  })
}

/** Named, because the inferred type is too long for a declaration file. */
export type AppRouter = Router<typeof contract, Page>
