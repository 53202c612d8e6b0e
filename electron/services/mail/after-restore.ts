import { put, unchanged } from '../../cluster/txn'
import { keyspace } from '../../keyspace'
import type { Uses } from '../../terminal/uses'
import { ended, onShelf, readMail, replaceMail } from './store'

type Options = Uses<'connection' | 'clock'>

const mark = keyspace.config.outbox

/**
 * Makes the messages uncertain that were waiting in a restored backup: it does not know what went out after it was made.
 *
 * However a backup is restored, the cluster has a new id afterwards. So the outbox notes the id of its cluster when its
 * first message waits, and a till that finds another id there knows that the messages come from a backup.
 */
export async function doubtRestored(options: Options): Promise<void> {
  const { connection } = options
  const key = mark.key()
  const { clusterId, revision, kvs } = await connection.range(key, `${key}\0`)
  const [kv] = kvs
  const noted = kv && mark.decode(kv.value)
  if (noted?.ok && noted.value.clusterId === clusterId) return
  if (kv) await doubtWaiting(options, revision)
  else if ((await onShelf(connection, 'waiting').next()).done) return
  await connection.txn({
    compare: [unchanged(key, kv?.modRevision ?? 0)],
    success: [put(key, mark.encode({ clusterId }))],
  })
}

/** @param revision what was written after it is not from the backup */
async function doubtWaiting({ connection, clock }: Options, revision: number): Promise<void> {
  for await (const { key } of onShelf(connection, 'waiting')) {
    const found = await readMail(connection, key)
    if (found && found.modRevision <= revision)
      await replaceMail(
        connection,
        found,
        ended(found.value, 'uncertain', clock.now(), { cause: 'restored' }),
      )
  }
}
