import { setTimeout as pause } from 'node:timers/promises'
import { accessInUse, putVenueAside } from '../../cluster/data-folder'
import type { StatusBoard } from '../../terminal/status'
import type { TillOrders } from '../../terminal/till-orders'
import { type AppRouter, createRouter } from '../router'
import { openPage, type RouterPage } from '../router/page'
import { running } from '../router/services'
import type { ClusterSearch } from './find-cluster'
import { type AppLifecycle, beginLife } from './life'
import type { AppOptions } from './options'

export type { SystemPrinters } from '../../services/paper/system/host'

export { hasJoinedWith, joinAtStart } from './join-at-start'
export type { AppOptions } from './options'

/** A running terminal. */
export interface App extends TillOrders {
  readonly router: AppRouter
  /** @param drop closes the page's connection when the terminal restarts; the page then reconnects */
  openPage(drop?: () => void): RouterPage
  afterLastWindow: StatusBoard['afterLastWindow']
  askBeforeClosing: StatusBoard['askBeforeClosing']
  /** Resolves when a user has confirmed that the application should quit, or an update needs a restart. */
  readonly endWanted: Promise<'end' | 'restart'>
  /** The cluster's endpoints, as soon as they are known. */
  readonly endpoints: Promise<readonly string[]>
  /** Resolves when the terminal can sell. Rejects with a user-facing message if start-up fails permanently. */
  readonly ready: Promise<void>
  close(): Promise<void>
}

/** Delays the shutdown, so that the page that requested it still gets a response. */
const answerMs = 200
/** A script may request an invitation immediately after start-up. */
const startsWithinMs = 60_000

/**
 * Starts a terminal. Returns immediately, so that a page can connect and show progress.
 * @param firstSearch the search for these options' cluster, if the host has already begun it
 */
export function createApp(options: AppOptions, firstSearch?: ClusterSearch): App {
  const { dataDir, secrets, log } = options
  const pages = new Set<() => void>()
  let wantEnd: (how: 'end' | 'restart') => void = () => {}
  const endWanted = new Promise<'end' | 'restart'>(resolve => {
    wantEnd = how => setTimeout(resolve, answerMs, how)
  })
  const restart = () => wantEnd('restart')
  const begin = (given: AppOptions, search?: ClusterSearch): AppLifecycle =>
    beginLife(
      {
        ...given,
        restart,
        startAsSaved: () => startAgain(asSaved),
        startAgain: () => startAgain(async () => ({ ...given, ...life.access.inUse() })),
      },
      search,
    )
  let life = begin(options, firstSearch)
  let turn = Promise.resolve()
  let closed = false
  let { demo } = options

  /** Saved cluster settings override the original start-up options. */
  const asSaved = async () => ({
    ...options,
    ...unsaid,
    demo,
    ...(await accessInUse(dataDir, { endpoints: [] }, secrets)),
  })
  function startAgain(how: () => Promise<AppOptions>, whileClosed?: () => Promise<unknown>): void {
    turn = turn
      .then(how)
      .then(next => replaceLife(next, whileClosed))
      .catch((error: unknown) => {
        log.error(
          { 'event.action': 'start-again-failed', err: error },
          'the till could not restart and is continuing with its previous settings',
        )
      })
  }
  async function replaceLife(next: AppOptions, whileClosed?: () => Promise<unknown>): Promise<void> {
    await life.close()
    if (closed) return
    await whileClosed?.().catch((err: unknown) =>
      log.error({ 'event.action': 'data-not-moved', err }, 'could not move the venue’s data aside'),
    )
    log.info(
      { 'event.action': 'terminal-starts-again', 'server.address': next.endpoints },
      'the till is restarting with its new settings',
    )
    life = begin(next)
    // The pages' state is now stale, so make them reconnect and reload it.
    for (const drop of [...pages]) drop()
  }
  /** Waits for `wanted` across restarts. If a restart makes it fail, it is called again with the new `AppLifecycle`. */
  const ofLasting = async <T>(wanted: (life: AppLifecycle) => Promise<T>): Promise<T> => {
    const begun = life
    try {
      return await wanted(begun)
    } catch (error) {
      await turn
      if (life === begun) throw error
      return ofLasting(wanted)
    }
  }
  const ready = ofLasting(each => each.ready)
  const endpoints = ofLasting(each => each.endpoints)
  for (const awaited of [ready, endpoints]) awaited.catch(() => {})

  return {
    router: createRouter({
      get status() {
        return life.status
      },
      get access() {
        return life.access
      },
      get training() {
        return life.training
      },
      get standstill() {
        return life.standstill
      },
      services: () => life.services(),
      offlineServices: () => life.offlineServices.open(),
      rescue: () => life.rescue(),
      end: () => wantEnd('end'),
      startAgain: () => startAgain(asSaved),
      runsNodes: () => life.runsNodes(),
      startEmpty() {
        demo = false
        startAgain(asSaved, () => putVenueAside(dataDir, new Date()))
      },
      log,
    }),
    openPage(drop = () => {}) {
      pages.add(drop)
      return openPage(() => pages.delete(drop), options.isWindow ? { at: 'foyer' } : undefined)
    },
    afterLastWindow: () => life.status.afterLastWindow(options.isWindow),
    askBeforeClosing: () => life.status.askBeforeClosing(),
    async invite({ by, ...wanted }) {
      await Promise.race([life.ready, pause(startsWithinMs, undefined, { ref: false })])
      return running(life).invitations.codeFor(by, wanted)
    },
    secondCluster: async () => life.status.current.secondCluster ?? null,
    chooseCluster: choice => life.standstill.chooseCluster(choice),
    endWanted,
    endpoints,
    ready,
    async close() {
      closed = true
      await turn
      await life.close()
      log.info({ 'event.action': 'app-closed', 'file.path': dataDir }, 'closed the application')
    },
  }
}

const unsaid = { namespace: undefined, credentials: undefined, hosts: undefined, keeper: undefined }
