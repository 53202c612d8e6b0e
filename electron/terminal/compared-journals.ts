import type { Connection, Txn } from '../cluster/etcd/model'
import { put, unchanged } from '../cluster/etcd/txn'
import { keyspace, prefixEnd } from '../data/keyspace'

/** How many tills one transaction can compare in addition to its other keys. */
const tillsAtOnce = 100

/**
 * The writes that ask this terminal to compare its journal with the cluster. They also ask every other terminal whose
 * last comparison was with the same cluster, because a cluster that lost one terminal's sales may have lost other
 * terminals' too.
 */
export async function askToCompare(
  connection: Connection,
  terminalId: string,
): Promise<Pick<Txn, 'compare' | 'success'>> {
  const prefix = keyspace.terminal.prefix()
  const { kvs } = await connection.range(prefix, prefixEnd(prefix))
  const tills = kvs.flatMap(kv => {
    const decoded = keyspace.terminal.decode(kv.value)
    return decoded.ok && !decoded.readOnly ? [{ ...kv, till: decoded.value }] : []
  })
  const own = tills.find(({ till }) => till.terminalId === terminalId)
  if (!own) return { compare: [], success: [] }
  const { comparedWith } = own.till
  const others = tills.filter(one => one !== own && comparedWith && one.till.comparedWith === comparedWith)
  const asked = [own, ...others].slice(0, tillsAtOnce)
  return {
    compare: asked.map(({ key, modRevision }) => unchanged(key, modRevision)),
    success: asked.map(({ key, till }) => put(key, keyspace.terminal.encode({ ...till, comparedWith: '' }))),
  }
}
