import { joined } from '#shared/base/folded'
import type { Connection } from '../../../cluster/etcd/model'
import { keyspace, oldCodePrefix } from '../../../data/keyspace'
import { allOrders } from '../../orders'

/** @returns whether a code belongs to a gift card, a voucher, or an imported ticket or order */
export async function codesInUse(connection: Connection, name: 'gift' | 'voucher' | 'oldCode') {
  const kind = keyspace[name]
  const markOf = name === 'oldCode' ? oldCodePrefix : joined
  const marks = new Set<string>()
  for await (const { kvs } of connection.pages(kind.prefix(), { keysOnly: true }))
    for (const [code = ''] of kvs.map(({ key }) => kind.parts(key) ?? []))
      marks.add(name === 'oldCode' ? keyspace.oldCode.prefix(code) : joined(code))
  return (code: string | undefined): boolean => code !== undefined && marks.has(markOf(code))
}

/** The gift cards that have paid for an order or received a refund. */
export async function codesInOrders(connection: Connection): Promise<Set<string>> {
  const codes = new Set<string>()
  for await (const { order } of allOrders(connection, { where: ({ value }) => value.includes('"gift"') }))
    for (const { method, reference } of [...order.payments, ...order.refunds])
      if (method === 'gift' && reference) codes.add(reference)
  return codes
}
