import { setTimeout as pause } from 'node:timers/promises'
import { packTicket, signatureBytes, textOf } from '#shared/codes/ticket-code'
import type { TerminalClient } from '#shared/contract/index'
import { numberText } from '#shared/orders/numbers'
import type { Order } from '#shared/orders/order'
import { readOrDrawCluster } from '../../../cluster/etcd/local/cluster-file'
import { clientUrl } from '../../../cluster/etcd/local/node-arguments'
import { waitForQuorum } from '../../../cluster/etcd/local/quorum'
import { told } from '../../testing/told'
import { ownBytes, pidsWith } from '../process-costs'
import { openCounter, withTill } from './running-till'
import { type AgedVenue, pastSeed } from './venues'

/** The figures for one startup. Times are in milliseconds, and memory is `RssAnon` in MB just after the sale. */
export interface AgedStartupFigures {
  /** From the start of the process until a quorum answers. */
  etcdMs: number
  /** The additional time until an admin has signed in and sold a ticket. */
  tillMs: number
  /** The largest node's memory. */
  nodeMb: number
  tillMb: number
  /** The time to find and read the oldest historical order. Absent for a new venue. */
  byNumberMs?: number
  byNameMs?: number
  byScanMs?: number
}

const patienceMs = 600_000

/** The time a person needs before the first search: 1.2 s to decide, plus seven keystrokes for a short name. */
const typingMs = 1_200 + 7 * 250

async function openFirstOrder({ orders }: TerminalClient) {
  async function open(text: string) {
    const startedAt = performance.now()
    const [row] = (await orders.find({ of: { by: 'text', text } })).rows
    if (!row) throw new Error(`No order is found by ${text}`)
    const order = await orders.get({ orderId: row.orderId })
    return { ms: performance.now() - startedAt, name: row.buyer?.name ?? '', order }
  }
  await orders.find({ of: { by: 'recent', at: 'all' } })
  await pause(typingMs)
  const { ms, name, order } = await open(numberText(`P${pastSeed}-1`, 'order', 1))
  return { byNumberMs: ms, byNameMs: (await open(name)).ms, byScanMs: (await open(codeOf(order))).ms }
}

/** The search does not check a code's signature. */
function codeOf({ lines: [line], orderId, terminalId, startedAt }: Order): string {
  if (!line) throw new Error('The first order has no ticket')
  const packed = packTicket({ ...line, orderId, terminalId, issue: 1, issuedAt: startedAt })
  return textOf(Buffer.concat([packed, Buffer.alloc(signatureBytes)]))
}

/**
 * Starts the built till and three nodes for a venue, sells a ticket, and stops them.
 * @param waitsForReports whether to wait for the reporting copy to be built before stopping, so that later starts do not
 * have to build it
 */
export async function startAndSell(venue: AgedVenue, waitsForReports = false): Promise<AgedStartupFigures> {
  const { dataDir, orders } = venue
  const endpoints = (await readOrDrawCluster(dataDir, 3)).nodes.map(clientUrl)
  const startedAt = performance.now()
  const answered = waitForQuorum(endpoints, AbortSignal.timeout(patienceMs)).then(() => performance.now())
  answered.catch(() => {})
  return withTill(venue, async (terminal, tillPid) => {
    const sell = await openCounter(terminal)
    await sell()
    const [soldAt, answeredAt] = [performance.now(), await answered]
    const mb = async (pid = 0) => Math.round((await ownBytes(pid)) / 1e6)
    const start = {
      etcdMs: answeredAt - startedAt,
      tillMs: soldAt - answeredAt,
      nodeMb: Math.max(...(await Promise.all((await pidsWith(`--data-dir=${dataDir}`)).map(mb)))),
      tillMb: await mb(tillPid),
      ...(orders > 0 && (await openFirstOrder(terminal))),
    }
    if (waitsForReports) await told(terminal.reports.state({}), ({ phase }) => phase === 'live')
    return start
  })
}
