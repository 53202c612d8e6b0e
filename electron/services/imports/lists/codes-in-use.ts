import { joined } from '#shared/base/folded'
import type { Connection } from '../../../cluster/model'
import { keyspace, oldCodePrefix } from '../../../keyspace'

/** @returns whether a code is that of a gift card, of a voucher, or of an imported ticket or order */
export async function codesInUse(connection: Connection, name: 'gift' | 'voucher' | 'oldCode') {
  const kind = keyspace[name]
  const markOf = name === 'oldCode' ? oldCodePrefix : joined
  const marks = new Set<string>()
  for await (const { kvs } of connection.pages(kind.prefix(), { keysOnly: true }))
    for (const [code = ''] of kvs.map(({ key }) => kind.parts(key) ?? []))
      marks.add(name === 'oldCode' ? keyspace.oldCode.prefix(code) : joined(code))
  return (code: string | undefined): boolean => code !== undefined && marks.has(markOf(code))
}
