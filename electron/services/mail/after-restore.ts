import { put, unchanged } from '../../cluster/etcd/txn'
import { keyspace } from '../../data/keyspace'
import type { Uses } from '../../terminal/uses'
import { ended, onShelf, readMail, replaceMail } from './store'

type MailRestoreDependencies = Uses<'connection' | 'clock'>

const mark = keyspace.config.outbox

/**
 * Marks the pending messages of a restored backup as uncertain, because they may have been sent after the backup was
 * made.
 *
 * Every kind of restore gives the cluster a new id. The outbox records the cluster id when its first message is queued,
 * so a different id means that the messages come from a backup. The number of uncertain messages is also recorded, for
 * the restore summary.
 */
export async function doubtRestored(options: MailRestoreDependencies): Promise<void> {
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
    success: [put(key, mark.encode({ clusterId, uncertain: await countDoubted(options) }))],
  })
}

/** @param revision anything written after this revision is not from the backup */
async function doubtWaiting({ connection, clock }: MailRestoreDependencies, revision: number): Promise<void> {
  const hasServer = (await connection.get(keyspace.config.mail.key())) !== undefined
  for await (const { key } of onShelf(connection, 'waiting')) {
    const found = await readMail(connection, key)
    // If no server is configured, nothing can have been sent, unless an earlier attempt shows that there used to be a
    // server.
    if (found && found.modRevision <= revision && (hasServer || found.value.tries > 0))
      await replaceMail(
        connection,
        found,
        ended(found.value, 'uncertain', clock.now(), { cause: 'restored' }),
      )
  }
}

/** Several tills may have shared the work, so count the messages in the index. */
async function countDoubted({ connection }: MailRestoreDependencies): Promise<number> {
  let count = 0
  for await (const { key } of onShelf(connection, 'trouble'))
    if ((await readMail(connection, key))?.value.problem?.cause === 'restored') count++
  return count
}
