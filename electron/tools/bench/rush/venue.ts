import { mkdtemp, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { newId } from '#shared/base/ids'
import { usualShopSettings } from '#shared/shop/settings'
import { drawPorts } from '../../../cluster/etcd/local/ports'
import { put } from '../../../cluster/etcd/txn'
import { keyspace } from '../../../data/keyspace'
import { startStandIn } from '../../../services/stripe/stand-in'
import type { Running } from '../../../terminal/running'
import { inBuild } from '../../testing/built'
import { startCaddy } from '../../testing/caddy'
import type { TestCluster } from '../../testing/cluster'
import { openHall } from '../../testing/hall'
import { account } from '../../testing/mail-server'
import { startProvider } from '../../testing/mail-server/provider'
import { told } from '../../testing/told'
import { openWindow } from '../../testing/window'
import { bundled } from '../bundled'
import { startProcess } from '../processes'
import type { TillTasks } from './till-process'

export const eventId = 'rush'
export const admin = { username: 'ines', name: 'Ines Calder', password: 'lighthouse-7' }
export const seatsPerRow = 40

export type RushVenue = Awaited<ReturnType<typeof openVenue>>

/** A venue with one performance on sale. Its only till serves the shop behind Caddy, and emails the tickets. */
export async function openVenue(cluster: TestCluster, seats: number, running: Running) {
  const namespace = cluster.freshNamespace()
  const keys = cluster.connection(namespace)
  const { venue, config } = keyspace
  const house = {
    venueId: 'house',
    name: 'The House',
    city: 'Cork',
    capacity: seats,
    timeZone: 'Europe/Dublin',
  }
  const proof = config.stripeProof.encode({ at: new Date().toISOString() })
  await keys.txn({
    compare: [],
    success: [put(venue.key(house.venueId), venue.encode(house)), put(config.stripeProof.key(), proof)],
  })
  await openHall(keys, { eventId, rows: seats / seatsPerRow, blocks: [10, 20, 10] })

  const dataDir = await mkdtemp(join(tmpdir(), 'box-office-rush-'))
  running.atEnd(() => rm(dataDir, { recursive: true, force: true, maxRetries: 5 }))
  const stripe = running.add(await startStandIn({ country: 'IE', delayMs: 300 }))
  const mail = await startProvider()
  running.atEnd(() => mail[Symbol.dispose]())
  const [port = 0] = await drawPorts(1)
  const caddy = await startCaddy(`http://127.0.0.1:${port}`)
  running.atEnd(async () => caddy[Symbol.asyncDispose]())

  const script = await bundled(join(import.meta.dirname, 'till-process.ts'))
  async function startTill() {
    const child = startProcess<TillTasks>(script)
    running.atEnd(async () => child[Symbol.asyncDispose]())
    const { endpoints } = cluster
    const options = { dataDir, endpoints, namespace, stripeAt: stripe.url, pages: inBuild('renderer') }
    return { child, ...(await child.ask('start', options)) }
  }
  const till = await startTill()
  const { terminal: staff, close } = await openWindow(till.address)
  await staff.session.setUp({ ...admin, operationId: newId() })
  await staff.stripe.connect({ operationId: newId(), key: stripe.addKey({ mode: 'live' }) })
  await staff.mail.setServer({ operationId: newId(), server: mail.settings, password: account.password })
  const wanted = { ...usualShopSettings, terminalId: 'T01', port, address: caddy.url, sharePercent: 100 }
  await staff.onlineShop.set({ seen: usualShopSettings, wanted })
  await told(staff.reports.state({}), ({ phase }) => phase === 'live')
  await close()
  const isListening = () => fetch(`http://127.0.0.1:${port}`, { method: 'HEAD' }).then(Boolean, () => false)
  return { keys, stripe, caddy, till, startTill, isListening }
}
