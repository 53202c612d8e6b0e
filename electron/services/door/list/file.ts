import type { ListedOrder } from '#shared/door/listed-order'
import { linesOf } from '../../../platform/files/journal-file'
import { writeWhole } from '../../../platform/files/write-whole'
import type { Log } from '../../../platform/logging/log'
import type { DoorList, ListedEntry } from '.'

interface DoorListLine {
  head?: Pick<DoorList, 'house' | 'whole' | 'aheadMs'>
  orders?: ListedOrder[]
  entries?: [string, ListedEntry][]
}

/** The number of items per line of the file. Sales and scans can be processed between lines. */
const inLine = 200

export async function readList(path: string, list: DoorList, log: Log): Promise<void> {
  for await (const { head, orders = [], entries = [] } of linesOf<DoorListLine>(path, log)) {
    if (head) Object.assign(list, head).setVenue(head.house)
    for (const order of orders) list.takeOrder(order)
    for (const [key, entry] of entries) list.entries.set(key, entry)
  }
}

export function writeList(path: string, list: DoorList): Promise<void> {
  const { house: venue, whole, aheadMs } = list
  const [orders, entries] = [[...list.orders.values()], [...list.entries]]
  const bytes = (line: DoorListLine) => Buffer.from(`${JSON.stringify({ v: 1, ...line })}\n`)
  async function* lines() {
    yield bytes({ head: { house: venue, whole, aheadMs } })
    while (orders.length > 0) yield bytes({ orders: orders.splice(0, inLine) })
    while (entries.length > 0) yield bytes({ entries: entries.splice(0, inLine) })
  }
  return writeWhole(path, lines())
}
