import { isRefusal } from '#shared/contract/refusals'
import { connect } from '../../../cluster/etcd/connection'
import type { Connection, OpResult } from '../../../cluster/etcd/model'
import { bestOf, hallTicket } from '../../testing/hall'
import { quietLog } from '../../testing/log'
import { cash, newSale, startTerminal, type TestTerminal } from '../../testing/terminal'
import { orderMinor, ticketsPerOrder, wanted } from '../arena'
import { serveTasks } from '../processes'
import { type SellOut, untilSoldOut } from '../until-sold-out'

/*
 * A process that runs some of the terminals for `bench best`. They hold and sell places until an event is sold out,
 * taking either the best seats in a hall or any places in a standing area.
 */

/** `best` takes the best seats in a hall, and `random` takes any places in a standing area. */
export type Choosing = 'best' | 'random'

/** The results from the terminals in one process, after they have sold out an event. */
export interface SoldOut extends SellOut {
  orders: number
  /** Hold requests that got no seats, because they lost the race for every alternative. */
  conflicts: number
  /** Groups of seats that successful requests skipped because they were taken. */
  passedOver: number
}

let tills: TestTerminal[] = []
let conflicts = 0
let passedOver = 0

/** Counts the outcomes of the requests that open a basket. */
function counted(connection: Connection): Connection {
  return {
    ...connection,
    async txn(txn, options) {
      const result = await connection.txn(txn, options)
      const [first] = txn.compare
      if (!first?.key.startsWith('basket:') || first.target !== 'mod' || first.revision !== 0) return result
      const depth = result.succeeded ? depthOf(result.results) : undefined
      if (depth === undefined) conflicts++
      else passedOver += depth
      return result
    },
  }
}

/** How many groups were skipped before an available one; undefined if none was available. */
function depthOf(results: readonly OpResult[], depth = 0): number | undefined {
  const [branch] = results
  if (branch?.op !== 'txn') return depth === 0 ? 0 : undefined
  return branch.succeeded ? depth : depthOf(branch.results, depth + 1)
}

async function sellOrder(till: TestTerminal, eventId: string, choosing: Choosing): Promise<boolean> {
  const { selling, seller } = till
  const sale = newSale()
  const request = choosing === 'best' ? [bestOf(eventId, ticketsPerOrder)] : wanted(eventId)
  try {
    await selling.hold(seller, { ...sale, wanted: request })
  } catch (error) {
    if (isRefusal(error, 'SOLD_OUT')) return false
    // The till gave up after losing too many races, so the customer asks again.
    if (isRefusal(error, 'SEAT_TAKEN')) return sellOrder(till, eventId, choosing)
    throw error
  }
  const due = choosing === 'best' ? ticketsPerOrder * hallTicket.priceMinor : orderMinor
  await selling.commit(seller, { ...sale, payments: cash(due) })
  return true
}

const tasks = {
  async start({ endpoints, namespace, ids }: { endpoints: string[]; namespace: string; ids: string[] }) {
    tills = await Promise.all(
      ids.map(id => {
        const connection = counted(connect({ endpoints, namespace, seed: id, log: quietLog }))
        return startTerminal({ connection: () => connection }, { id, namespace })
      }),
    )
  },

  /** Every terminal sells one order after another until nothing is left. */
  async sellOut(input: { eventId: string; revision: number; choosing: Choosing }): Promise<SoldOut> {
    const { eventId, revision, choosing } = input
    await Promise.all(tills.map(till => till.replica.reached(revision)))
    conflicts = 0
    passedOver = 0
    const sold = await untilSoldOut(tills, till => sellOrder(till, eventId, choosing))
    return { orders: sold.latenciesMs.length, conflicts, passedOver, ...sold }
  },
}
export type BestTasks = typeof tasks

serveTasks(tasks, async () => {
  for (const till of tills) await till[Symbol.asyncDispose]()
})
