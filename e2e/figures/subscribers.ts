import { EventEmitter, once } from 'node:events'
import { readFile } from 'node:fs/promises'
import { join } from 'node:path'
import { setTimeout as pause } from 'node:timers/promises'
import { WebSocket } from 'ws'
import type { Connection } from '../../electron/cluster/etcd/model'
import { put, remove } from '../../electron/cluster/etcd/txn'
import { mirror } from '../../electron/cluster/etcd/watch'
import { claimKey, keyspace } from '../../electron/data/keyspace'
import { interactionsOf, watchInteractions } from '../../electron/tools/bench/interactions'
import { makeKey, programAt, serveApi } from '../../electron/tools/testing/api-venue'
import { quietLog } from '../../electron/tools/testing/log'
import { openWindow } from '../../electron/tools/testing/window'
import { launchBrowser, startBrowserTill } from '../drivers/browser-host'
import { connectTo } from '../drivers/cluster'
import { temporaryDataDir } from '../drivers/till'
import { type CounterPage, openCounter } from '../pages/counter-page'
import type { Figure } from './figure'
import { forCash, lastNumber, nextSale, open } from './sales'
import { quantile } from './statistics'

const [subscribers, changes, sales] = [1_000, 400, 30]
const changeEveryMs = 50
const eventName = 'Glasshouse Riot'

/**
 * Measures how long a change takes to reach an API subscriber and a bare watch. A cashier then sells tickets for a
 * constantly changing event, first with no subscribers and then with a thousand.
 */
export async function measureSubscribers(): Promise<Figure[]> {
  const browser = await launchBrowser()
  const folder = await temporaryDataDir()
  const till = await startBrowserTill(browser, folder.dataDir, { demo: true })
  const keys = connectTo(till.endpoints)
  try {
    const counter = await openCounter(till)
    const { subscribe, change } = await followed(till.dataDir, keys)
    const [ours, raw] = await arrivals(keys, await subscribe(), change)
    await open(counter, eventName)
    const alone = await whileChanging(change, () => selling(counter))
    for (let n = 0; n < subscribers; n++) await subscribe()
    const beside = await whileChanging(change, () => selling(counter))
    const plain = (what: string, seen: number): Figure => ({ what, goal: Number.NaN, seen, unit: 'ms' })
    return [
      { what: 'a change at a subscriber ÷ at a bare watch, medians', goal: 1.3, seen: ours / raw, unit: '' },
      plain('… at the subscriber', ours),
      plain('… at the watch', raw),
      { what: `INP beside ${subscribers} subscribers`, goal: 200, seen: beside.inpMs, unit: 'ms' },
      plain('… without them', alone.inpMs),
      plain('a sale by three keys beside them, median', beside.saleMs),
      plain('… without them', alone.saleMs),
    ]
  } finally {
    keys.close()
    await till.stop()
    await folder.remove()
    await browser.close()
  }
}

/** Enables the API. `change` alternately blocks and unblocks an available place at the event. */
async function followed(dataDir: string, keys: Connection) {
  const { address } = JSON.parse(await readFile(join(dataDir, 'run.json'), 'utf8'))
  const { terminal: admin } = await openWindow(address)
  const { demoUsers } = await admin.system.welcome()
  const { username = '', password = '' } = demoUsers.find(({ role }) => role === 'admin') ?? {}
  await admin.session.signIn({ username, password })
  const [api, key] = [await serveApi(admin), await makeKey(admin, 'read-events')]
  const call = programAt(api, key)
  const [{ eventId }] = (await call(`GET /events?text=${encodeURIComponent(eventName)}`)).body.events
  const [{ areaId, notFree }] = (await call(`GET /events/${eventId}/availability`)).body.areas
  const bits = Buffer.from(notFree, 'base64')
  let slot = 0
  while (((bits[slot >> 3] ?? 0) >> (slot & 7)) & 1) slot++
  const claim = claimKey({ eventId, areaId, slot })
  const block = keyspace.claim.encode({ state: 'block', kind: 'house', reason: '', by: username })
  let isBlocked = false
  return {
    async subscribe() {
      const socket = new WebSocket(`${api}/events/${eventId}/changes?key=${key.secret}`)
      await once(socket, 'message')
      return socket
    },
    change() {
      isBlocked = !isBlocked
      return keys.txn({ compare: [], success: [isBlocked ? put(claim, block) : remove(claim)] })
    },
  }
}

/** The median times that a change takes to reach the socket and to reach a watch in this process. */
async function arrivals(keys: Connection, socket: WebSocket, change: () => Promise<unknown>) {
  const watched = new EventEmitter()
  const watch = mirror({
    connection: keys,
    prefix: keyspace.claim.prefix(),
    snapshotPrefixes: [keyspace.config.venue.key()],
    log: quietLog,
    onSnapshot: () => ({ take() {}, done() {} }),
    onChanges: () => watched.emit('message'),
    onState: ({ phase }) => watched.emit(phase),
  })
  await once(watched, 'live')
  const times: [number[], number[]] = [[], []]
  for (let n = 0; n < changes; n++) {
    await pause(changeEveryMs / 2)
    const sentAt = performance.now()
    const timed = async (from: EventEmitter, into: number[]) => {
      await once(from, 'message')
      into.push(performance.now() - sentAt)
    }
    await Promise.all([timed(socket, times[0]), timed(watched, times[1]), change()])
  }
  watch.close()
  socket.close()
  return [quantile(times[0], 0.5), quantile(times[1], 0.5)] as const
}

async function whileChanging<T>(change: () => Promise<unknown>, work: () => Promise<T>): Promise<T> {
  const working = work()
  const isOver = working.then(() => true)
  while (!(await Promise.race([isOver, pause(changeEveryMs)]))) await change()
  return working
}

async function selling(counter: CounterPage) {
  await watchInteractions(counter.page)
  const times: number[] = []
  for (let n = 0; n < sales; n++) {
    const [before, begunAt] = [await lastNumber(counter), performance.now()]
    await forCash(counter)
    await nextSale(counter.page, before)
    times.push(performance.now() - begunAt)
  }
  return { saleMs: quantile(times, 0.5), inpMs: (await interactionsOf(counter.page)).inpMs }
}
