import type { ClusterAccess } from '../cluster/access/model'
import { accessInUse, type SecretKeeper } from '../data-folder'
import type { Log } from '../logging/log'
import { type AppRouter, createRouter } from '../router'
import { openPage, type Page } from '../router/page'
import type { Clock } from '../services/clock'
import type { StatusBoard } from '../services/terminal/status'
import { beginLife, type Life } from './life'

export interface AppOptions extends Partial<ClusterAccess> {
  /** This terminal's own folder; the caller has claimed it. */
  dataDir: string
  /** Below it, what the terminal is in this cluster, apart from what it is in others; the data folder itself unless told. */
  folder?: string | undefined
  /** Who keeps the password of a cluster that an admin saves here. */
  secrets?: SecretKeeper | undefined
  /** Fill an empty cluster with the demonstration house. */
  demo?: boolean | undefined
  /** How many etcd processes the embedded cluster has. */
  nodes?: 1 | 3 | 5 | undefined
  /** Somebody sees the page, and decides there what is done when the nodes of this computer do not start. */
  isAttended?: boolean | undefined
  /** Told which cluster is used and how it is reached, whenever that changes. */
  onCluster?: ((access: ClusterAccess) => void) | undefined
  version: string
  log: Log
  clock?: Clock | undefined
}

/** One terminal, running. */
export interface App {
  readonly router: AppRouter
  /** @param drop ends the page's connection, when the terminal is started again: the page makes another one */
  openPage(drop?: () => void): Page
  afterLastWindow: StatusBoard['afterLastWindow']
  /** Resolves when a person has confirmed that the application must end, or an update needs a restart. */
  readonly endWanted: Promise<'end' | 'restart'>
  /** The cluster's endpoints, as soon as they are known. */
  readonly endpoints: Promise<readonly string[]>
  /** Settles when the terminal can sell; rejects with a sentence for a person when it never will. */
  readonly ready: Promise<void>
  close(): Promise<void>
}

/** The page that asks for the end gets its answer within this time. */
const answerMs = 200

/** Starts a terminal. Returns at once: a page may connect, and is told what is being done. */
export function createApp(options: AppOptions): App {
  const { dataDir, secrets, log } = options
  const pages = new Set<() => void>()
  let wantEnd: (how: 'end' | 'restart') => void = () => {}
  const endWanted = new Promise<'end' | 'restart'>(resolve => {
    wantEnd = how => setTimeout(resolve, answerMs, how)
  })
  const restart = () => wantEnd('restart')
  let life = beginLife({ ...options, restart })
  let turn = Promise.resolve()
  let closed = false

  /** What is saved by now goes before what the first start was told. */
  const startAgain = async () => {
    const access = await accessInUse(dataDir, { endpoints: [] }, secrets)
    await life.close()
    if (closed) return
    log.info(
      { 'event.action': 'terminal-starts-again', 'server.address': access.endpoints },
      'the till starts again with its new settings',
    )
    life = beginLife({ ...options, ...unsaid, ...access, restart })
    // Nothing that a page knows is true any more: it connects anew, and asks.
    for (const drop of [...pages]) drop()
  }
  /** A life that ended for the next one was not the one that was waited for. */
  const ofLasting = async <T>(wanted: (life: Life) => Promise<T>): Promise<T> => {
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
      services: () => life.services(),
      rescue: () => life.rescue(),
      end: () => wantEnd('end'),
      startAgain() {
        turn = turn.then(startAgain).catch((error: unknown) => {
          log.error(
            { 'event.action': 'start-again-failed', err: error },
            'the till could not start again and goes on as it was',
          )
        })
      },
      log,
    }),
    openPage(drop = () => {}) {
      pages.add(drop)
      return openPage(() => pages.delete(drop))
    },
    afterLastWindow: () => life.status.afterLastWindow(),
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

const unsaid = { namespace: undefined, credentials: undefined, hosts: undefined }
