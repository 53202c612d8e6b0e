import { joined } from '#shared/base/folded'
import type { Connection } from '../../cluster/etcd/model'
import type { Aggregate } from '../../data/keyspace'

export type CodeKind = Pick<Aggregate<never, readonly [string]>, 'key' | 'prefix' | 'parts'>

/** Every code of a kind in the order of the keys, and the revision at which that is so. */
export async function allCodes(connection: Connection, kind: CodeKind) {
  const all = { codes: [] as string[], revision: 0 }
  for await (const { kvs, revision } of connection.pages(kind.prefix(), { keysOnly: true })) {
    all.codes.push(...kvs.flatMap(({ key }) => kind.parts(key) ?? []))
    all.revision = revision
  }
  return all
}

/**
 * A voucher's or a gift card's code as it is stored, whatever capitals, spaces and hyphens were typed. Earlier releases
 * issued codes that differ in nothing else: of those only the exact one is found.
 * @returns `typed` where none is found
 */
export async function storedCode(connection: Connection, kind: CodeKind, typed: string): Promise<string> {
  if (await connection.get(kind.key(typed))) return typed
  const meant = joined(typed)
  const [code = typed, another] = (await allCodes(connection, kind)).codes.filter(
    code => joined(code) === meant,
  )
  return another === undefined ? code : typed
}
