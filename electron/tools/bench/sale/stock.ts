import type { Txn } from '../../../cluster/etcd/model'
import { again, timesAgain } from './again'
import type { BareClient, PreparedTransaction } from './bare-client'

/** How many orders are kept for replay; each is used ten times. */
const keptOrders = 100

/** The queue of orders that a bare client sends, copied from its terminal's transactions. */
export class Stock {
  #made: { order: Txn[]; time: number }[] = []
  #ready: PreparedTransaction[][] = []

  constructor(private readonly bare: BareClient) {}

  /** Adds an order that the terminal sold. */
  add(order: Txn[]): void {
    this.#made.push({ order, time: 0 })
    if (this.#made.length > keptOrders) this.#made.shift()
  }

  /** Prepares orders until `count` are ready, or no more can be made. */
  fill(count: number): void {
    while (this.#ready.length < count) {
      const next = this.#made.shift()
      if (!next) return
      const { order, time } = next
      const txns = time === 0 ? order : again(order, time)
      this.#ready.push(txns.map(this.bare.prepare))
      if (time < timesAgain) this.#made.push({ order, time: time + 1 })
    }
  }

  get isEmpty(): boolean {
    return this.#ready.length === 0
  }

  /** @returns undefined when none is left. */
  take(): PreparedTransaction[] | undefined {
    return this.#ready.shift()
  }
}
