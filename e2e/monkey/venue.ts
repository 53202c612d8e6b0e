import { cp } from 'node:fs/promises'
import { type Browser, expect } from '@playwright/test'
import type { Connection } from '../../electron/cluster/etcd/model'
import { startBrowserTill } from '../drivers/browser-host'
import { eveningShiftMs } from '../drivers/clock'
import { connectTo } from '../drivers/cluster'
import { nodePids } from '../drivers/nodes'
import { setPin } from '../drivers/supervisor'
import { type TillDriver, type TillDriverOptions, temporaryDataDir } from '../drivers/till'
import { openCounter } from '../pages/counter-page'
import { openBooks } from './books'
import { supervisorPin } from './habits'
import type { MonkeyInput } from './press'
import { type Broken, type MonkeyCounter, walk } from './walk'

export interface VenueOptions {
  browser: Browser
  tills: 1 | 2
  /** Whether nodes are killed during the walks. The venue needs three nodes only in that case. */
  kills?: boolean
  /** The path of the browser host's built script. Set it to start a different build. */
  hostScript?: string | undefined
}

/**
 * Prepares the demo venue so that every walk starts from the same state. Some bugs appear only while certain seats are
 * available, and could not be reproduced if earlier walks had sold those seats.
 */
export async function prepareVenue({ browser, tills, kills, hostScript }: VenueOptions) {
  const start = (dataDir: string, options?: TillDriverOptions) =>
    startBrowserTill(browser, dataDir, { hostScript, clockShiftMs: eveningShiftMs, ...options })
  const [own, other, untouched] = await Promise.all([
    temporaryDataDir(),
    temporaryDataDir(),
    temporaryDataDir(),
  ])
  const founder = await start(own.dataDir, { demo: true, nodes: kills ? 3 : 1 })
  await setPin(founder, supervisorPin).finally(founder.stop)
  await cp(own.dataDir, untouched.dataDir, { recursive: true })
  return {
    async walk(show: string, presses: readonly MonkeyInput[]): Promise<Broken | undefined> {
      await Promise.all([own.remove(), other.remove()])
      await cp(untouched.dataDir, own.dataDir, { recursive: true })
      const first = await start(own.dataDir)
      const { endpoints } = first
      const started = [first]
      const cluster = connectTo(endpoints)
      let counters: MonkeyCounter[] = []
      let diedAt = Number.NEGATIVE_INFINITY
      const killNode = async () => {
        const [pid] = await nodePids(own.dataDir)
        if (pid) process.kill(pid, 'SIGKILL')
        diedAt = performance.now()
      }
      try {
        if (tills > 1) started.push(await start(other.dataDir, { endpoints }))
        counters = await Promise.all(started.map(till => counterAt(till, show, cluster)))
        return await walk({ counters, killNode, shakenAt: () => diedAt }, presses)
      } finally {
        cluster.close()
        for (const { page } of counters) await page.context().close()
        for (const till of started.reverse()) await till.stop()
      }
    },
    remove: () => Promise.all([own.remove(), other.remove(), untouched.remove()]),
  }
}

async function counterAt(till: TillDriver, show: string, cluster: Connection): Promise<MonkeyCounter> {
  const counter = await openCounter(till)
  // Searches first, because only the visible rows of a long list can be clicked.
  await expect(async () => {
    await counter.search(show)
    await counter.openEvent(show)
  }).toPass({ timeout: 30_000 })
  await counter.search('')
  await counter.page.evaluate('document.activeElement?.blur()')
  const terminalId = await counter.terminalId()
  return { page: counter.page, terminalId, readBooks: await openBooks(cluster, terminalId) }
}
