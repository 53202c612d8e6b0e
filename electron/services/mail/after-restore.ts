import { put, unchanged } from '../../cluster/etcd/txn'
import { keyspace } from '../../data/keyspace'
import type { Uses } from '../../terminal/uses'
import { ended, onShelf, readMail, replaceMail } from './store'

type MailRestoreDependencies = Uses<'connection' | 'clock'>

const mark = keyspace.config.outbox

/**
 * Makes the messages uncertain that were waiting in a restored backup: it does not know what went out after it was made.
 *
 * However a backup is restored, the cluster has a new id afterwards. So the outbox notes the id of its cluster when its
 * first message waits, and a till that finds another id there knows that the messages come from a backup. It also
 * notes how many are uncertain, for the result of the restore.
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

/** @param revision what was written after it is not from the backup */
async function doubtWaiting({ connection, clock }: MailRestoreDependencies, revision: number): Promise<void> {
  const hasServer = (await connection.get(keyspace.config.mail.key())) !== undefined
  for await (const { key } of onShelf(connection, 'waiting')) {
    const found = await readMail(connection, key)
    // Without a server nothing has gone out, unless a try shows that there was one.
    if (found && found.modRevision <= revision && (hasServer || found.value.tries > 0))
      await replaceMail(
        connection,
        found,
        ended(found.value, 'uncertain', clock.now(), { cause: 'restored' }),
      )
  }
}

/** Several tills may have shared the work, so the shelf is counted. */
async function countDoubted({ connection }: MailRestoreDependencies): Promise<number> {
  let count = 0
  for await (const { key } of onShelf(connection, 'trouble'))
    if ((await readMail(connection, key))?.value.problem?.cause === 'restored') count++
  return count
}
