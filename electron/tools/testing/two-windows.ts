import { afterEach, beforeEach, expect } from 'vitest'
import { newId } from '#shared/base/ids'
import type { TerminalClient } from '#shared/contract/index'
import { auditKeyspace } from '../../checks/audit/audit-keyspace'
import type { Connection } from '../../cluster/etcd/model'
import { put } from '../../cluster/etcd/txn'
import { keyspace } from '../../data/keyspace'
import { type Clock, systemClock } from '../../platform/clock'
import { found } from '../../terminal/edit-record'
import { startApp, type TestApp } from './app'
import { admin, type PrintingTill, startPrintingTill } from './printing-till'
import { told } from './told'
import { smallVenue } from './venue'
import { workerCluster } from './worker-cluster'

const { eventId } = smallVenue

function zoneAtNoon(): string {
  const hoursAfterNoon = new Date().getUTCHours() - 12
  return `Etc/GMT${hoursAfterNoon < 0 ? '' : '+'}${hoursAfterNoon}`
}

export interface TwoWindows {
  /** The first till, which has a printer. */
  till: PrintingTill
  second: TestApp
  /** A signed-in page on the second till. */
  other: TerminalClient
  keys: Connection
}

/** Starts two tills in the small venue for each test in the calling file, and audits the data after each test. */
export function twoWindowsForEachTest(take: (windows: TwoWindows) => void, clock: Clock = systemClock) {
  let windows: TwoWindows
  beforeEach(async () => {
    const cluster = await workerCluster()
    const till = await startPrintingTill({}, {}, clock)
    const second = await startApp(cluster, { namespace: till.namespace, clock })
    windows = { till, second, other: second.page(), keys: cluster.connection(till.namespace) }
    await windows.other.session.signIn({ username: admin.username, password: admin.password })
    take(windows)
  })
  afterEach(async () => {
    const { violations } = await auditKeyspace(windows.keys)
    await windows.second[Symbol.asyncDispose]()
    await windows.till[Symbol.asyncDispose]()
    expect(violations).toEqual([])
  })

  /**
   * Changes the performance's start time, and waits until both tills see the change. Also moves the venue to a time zone
   * where it is noon, so that the day cannot end before the performance starts.
   */
  async function startIn(minutes: number) {
    const { keys, till, other } = windows
    const kv = found(await keys.get(keyspace.event.key(eventId)), 'event', eventId)
    const event = keyspace.event.read(kv)
    const venue = found(await keys.get(keyspace.venue.key(event.venueId)), 'venue', event.venueId)
    const start = new Date(Date.now() + minutes * 60_000).toISOString()
    const { revision } = await keys.txn({
      compare: [],
      success: [
        put(kv.key, keyspace.event.encode({ ...event, start })),
        put(venue.key, keyspace.venue.encode({ ...keyspace.venue.read(venue), timeZone: zoneAtNoon() })),
      ],
    })
    for (const page of [till.page, other]) await told(page.events.feed({}), item => item.revision >= revision)
  }
  return { startIn }
}

/** Enters a manual ticket at the seat's standard price. */
export async function enterManualTicket(
  page: TerminalClient,
  manualTicket: number,
  seat: string,
  method: 'cash' | 'card' = 'cash',
  orderId = newId(),
) {
  const { choice } = found((await page.packs.offers({ eventId, seat })).offers[0], 'place', seat)
  return { orderId, ...(await page.packs.enter({ eventId, orderId, blank: manualTicket, choice, method })) }
}
