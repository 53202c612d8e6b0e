import { setImmediate as nextTurn } from 'node:timers/promises'

/** About a millisecond of work. */
const itemsPerTurn = 100

/** Visits the items in order. It yields to the event loop often, so that etcd and DuckDB can work on another core meanwhile. */
export async function visitAll<Item>(items: readonly Item[], visit: (item: Item) => void): Promise<void> {
  for (let from = 0; from < items.length; from += itemsPerTurn) {
    for (const item of items.slice(from, from + itemsPerTurn)) visit(item)
    await nextTurn()
  }
}
