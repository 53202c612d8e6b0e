import { connect } from '../../../cluster/etcd/connection'
import type { Txn } from '../../../cluster/etcd/model'
import { quietLog } from '../../testing/log'
import { startTerminal, type TestTerminal } from '../../testing/terminal'
import { ticketTypeKey } from '../arena'
import { type BareClient, type PreparedTransaction, startBareClient } from './bare-client'
import { type Recorded, recorded } from './recorded'
import { Stock } from './stock'

/** A terminal, paired with a bare client that sends the same transactions in a separate namespace. */
export interface BenchTill {
  terminal: TestTerminal
  sent: Recorded
  bare: BareClient
  stock: Stock
}

/** The event to sell, which exists in both namespaces. */
export interface BenchEvent {
  eventId: string
  /** The revision at which it was opened in the terminals' namespace. */
  revision: number
  /** The revision at which it was opened in the bare clients' namespace. */
  bareRevision: number
}

/** How many orders to prepare for each order that the terminal just sold, so that the bare client does not run out. */
const stockFactor = 5

export async function startTill(
  options: { endpoints: string[]; namespace: string; bareNamespace: string },
  id: string,
): Promise<BenchTill> {
  const { endpoints, namespace, bareNamespace } = options
  const sent = recorded(connect({ endpoints, namespace, seed: id, log: quietLog }))
  const terminal = await startTerminal({ connection: () => sent.connection }, { id, namespace })
  // The member that this terminal talks to.
  const [endpoint = ''] = sent.connection.endpoints
  const bare = await startBareClient({ endpoint, namespace: bareNamespace })
  return { terminal, sent, bare, stock: new Stock(bare) }
}

/** Prepares the bare client's requests from the terminal's orders in `made`. This happens outside the measured time. */
export function restock(
  { bare, stock }: BenchTill,
  { eventId, bareRevision }: BenchEvent,
  made: Txn[][],
): void {
  bare.learn(ticketTypeKey(eventId), bareRevision)
  for (const order of made) stock.add(order)
  stock.fill(Math.max(50, stockFactor * made.length))
}

export async function sendAll(bare: BareClient, order: readonly PreparedTransaction[]): Promise<void> {
  for (const prepared of order) await bare.send(prepared)
}

export async function endTill({ terminal, bare }: BenchTill): Promise<void> {
  bare.close()
  await terminal[Symbol.asyncDispose]()
}
