import { joined } from '#shared/base/folded'
import type { Connection } from '../../cluster/etcd/model'
import type { Aggregate } from '../../data/keyspace'

export type CodeKind = Pick<Aggregate<never, readonly [string]>, 'key' | 'prefix' | 'parts'>

/** All codes of one kind in key order, and the revision at which they were read. */
export async function allCodes(connection: Connection, kind: CodeKind) {
  const all = { codes: [] as string[], revision: 0 }
  for await (const { kvs, revision } of connection.pages(kind.prefix(), { keysOnly: true })) {
    all.codes.push(...kvs.flatMap(({ key }) => kind.parts(key) ?? []))
    all.revision = revision
  }
  return all
}

/**
 * Finds the stored form of a voucher or gift card code, ignoring case, spaces and hyphens. Earlier releases issued codes
 * that differ only in those respects, and such codes need an exact match.
 * @returns `typed` if no code is found
 */
export async function storedCode(connection: Connection, kind: CodeKind, typed: string): Promise<string> {
  if (await connection.get(kind.key(typed))) return typed
  const meant = joined(typed)
  const [code = typed, another] = (await allCodes(connection, kind)).codes.filter(
    code => joined(code) === meant,
  )
  return another === undefined ? code : typed
}
