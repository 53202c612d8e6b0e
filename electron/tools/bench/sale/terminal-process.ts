import type { Txn } from '../../../cluster/etcd/model'
import { cash, newSale, type TestTerminal } from '../../testing/terminal'
import { orderMinor, wanted } from '../arena'
import { serveTasks } from '../processes'
import { closedLoop, type Load } from './closed-loop'
import { type BenchEvent, type BenchTill, endTill, restock, sendAll, startTill } from './till'

/*
 * A process that runs some of the terminals for `bench sale`, plus one bare client for each. The bare clients replay the
 * terminals' exact transactions in a separate namespace.
 */

/** `at-once` finds, claims and sells in one transaction; `held` uses one transaction to hold and another to commit. */
export type BenchSaleMode = 'at-once' | 'held'

let tills: BenchTill[] = []
let way: BenchSaleMode = 'at-once'

/**
 * Each terminal's next sale, prepared during the current one. This simulates the time a cashier takes to choose, which is
 * longer than the journal's write.
 */
const nextSales = new Map<string, ReturnType<typeof newSale>>()

async function sellOrder({ id, selling, seller }: TestTerminal, eventId: string): Promise<void> {
  const { basketId, orderId } = nextSales.get(id) ?? newSale()
  nextSales.delete(id)
  // Runs once this sale's first message has been sent.
  setImmediate(() => {
    const next = newSale()
    nextSales.set(id, next)
    selling.prepare(next)
  })
  const order = { orderId, wanted: wanted(eventId) }
  const payments = cash(orderMinor)
  if (way === 'at-once') {
    await selling.sellAtOnce(seller, { ...order, expectedMinor: orderMinor, payments })
    return
  }
  await selling.hold(seller, { ...order, basketId })
  await selling.commit(seller, { basketId, orderId, payments })
}

interface BenchStartInput {
  endpoints: string[]
  namespace: string
  bareNamespace: string
  /** One id per terminal. */
  ids: string[]
  way: BenchSaleMode
  /** Whether each bare client has a watch, to match the watch that each terminal has. */
  watching: boolean
}

interface SellInput {
  arena: BenchEvent
  forMs: number
  ordersAtMost: number
}

const tasks = {
  async start(options: BenchStartInput): Promise<void> {
    way = options.way
    tills = await Promise.all(options.ids.map(id => startTill(options, id)))
    if (options.watching) for (const { bare } of tills) await bare.watch()
  },

  /** Each terminal sells up to `ordersAtMost` orders, one after another. @returns the load and the number sold */
  async sell({ arena, forMs, ordersAtMost }: SellInput): Promise<Load & { sold: number }> {
    const { eventId, revision } = arena
    const done = new Map<BenchTill, Txn[][]>(tills.map(till => [till, []]))
    for (const { terminal, sent } of tills) {
      await terminal.replica.reached(revision)
      sent.take()
    }
    const load = await closedLoop(tills, forMs, till => {
      const orders = done.get(till) ?? []
      if (orders.length >= ordersAtMost) return undefined
      return sellOrder(till.terminal, eventId).then(
        () => void orders.push(till.sent.take().map(({ txn }) => txn)),
      )
    })
    for (const [till, made] of done) restock(till, arena, made)
    return { ...load, sold: [...done.values()].reduce((sum, made) => sum + made.length, 0) }
  },

  lacksStock: async (_: object): Promise<boolean> => tills.some(({ stock }) => stock.isEmpty),

  /** Every bare client sends its prepared orders, until one client runs out. */
  repeat: ({ forMs }: { forMs: number }): Promise<Load> =>
    closedLoop(tills, forMs, ({ bare, stock }) => {
      const order = stock.take()
      return order && sendAll(bare, order)
    }),
}

export type BenchTerminalTasks = typeof tasks

serveTasks(tasks, async () => {
  for (const till of tills) await endTill(till)
})
