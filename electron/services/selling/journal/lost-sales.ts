import { type BackgroundJob, backgroundJob } from '../../../cluster/background-job'
import type { Connection } from '../../../cluster/etcd/model'
import { packed, put, unchanged } from '../../../cluster/etcd/txn'
import { keyspace, type StoredLostSale } from '../../../data/keyspace'
import type { Replica } from '../../../data/replica'
import type { PersistedValue } from '../../../terminal/kept'
import type { TerminalParts, Uses } from '../../../terminal/uses'
import { freeingTxn, keepingTxn, keptFor } from '../lost-places'
import { lostStep, missingSales } from './missing-sales'

/**
 * Terminals on release 0.1.0 list lost sales without blocking their places, and do not free the places when a lost sale
 * is resolved. The first newer terminal to see such a record finishes the job.
 */
async function finishForOlder(connection: Connection, replica: Replica): Promise<void> {
  for (const [key, shown] of replica.state.lostSales) {
    const kv = isUnfinished(shown) ? await connection.get(key) : undefined
    const lost = kv && keyspace.lost.edit(kv)
    if (!lost || !isUnfinished(lost)) continue
    await connection.txn(
      lost.settled ? packed(await freeingTxn(connection, kv, lost)) : keepingTxn(replica.state, lost, kv, []),
    )
  }
}

const isUnfinished = ({ settled, keepsPlaces, order }: StoredLostSale) =>
  settled ? keepsPlaces : order && !keepsPlaces

interface KeepLostSalesOptions extends TerminalParts {
  journalPath: string
  /** The cluster that this terminal last belonged to. */
  seen: PersistedValue<string>
}

/**
 * A cluster can lose confirmed writes through a restore, or through data loss on its nodes. This terminal detects the
 * loss from its sequences or from a new cluster id.
 *
 * It then looks up every completed sale and step from its journal. It records the missing ones in the cluster, and blocks
 * their places until a user resolves them. Finally, it marks the comparison as done in its permanent record. Until then,
 * the other terminals treat the comparison as pending.
 */
export function keepLostSales(options: KeepLostSalesOptions): BackgroundJob {
  const { connection, replica, terminalId, auditLog, journalPath, seen, log } = options
  const ownKey = keyspace.terminal.key(terminalId)
  let noted = Promise.resolve()
  /** A cluster that has no trace of this terminal's sales, and so may belong to another venue. */
  let stranger: string | undefined

  /** The id of the cluster that this terminal last compared its journal with. Undefined while the terminal has no record. */
  const compared = () => {
    const own = replica.state.terminals.get(terminalId)
    return own && (own.comparedWith ?? '')
  }

  const wasRestored = () => replica.state.settings.has(keyspace.config.restored.key())

  async function compare(signal: AbortSignal): Promise<void> {
    // Rereading the sequences triggers the comparison if the cluster has lost data.
    await auditLog.inTurn(() => {
      auditLog.forget()
      return auditLog.latest()
    })
    const kv = await connection.get(ownKey)
    const clusterId = replica.epoch
    if (!kv || clusterId === stranger || keyspace.terminal.edit(kv).comparedWith === clusterId) return
    const missing = await missingSales({
      connection,
      path: journalPath,
      terminalId,
      isOurs: wasRestored,
      hasEvent: eventId => replica.state.inventories.get(eventId)?.event !== undefined,
      signal,
    })
    if (!missing) {
      stranger = clusterId
      return
    }
    for (const lost of missing) await listLost(options, lost)
    if (missing.length > 0)
      log.warn(
        { 'event.action': 'sales-lost', count: missing.length },
        'the cluster is missing sales made by this till',
      )
    signal.throwIfAborted()
    noted = seen.write(clusterId)
    await noted
    const done = keyspace.terminal.encode({
      ...keyspace.terminal.edit(kv),
      comparedWith: clusterId,
      revokedAt: undefined,
    })
    const { succeeded } = await connection.txn({
      compare: [unchanged(ownKey, kv.modRevision)],
      success: [put(ownKey, done)],
    })
    // Another comparison may have been requested in the meantime.
    if (!succeeded) await compare(signal)
  }

  let last = compared()
  const stopListening = replica.onChange(({ anew, lostSales }) => {
    const now = compared()
    const isAsked = now !== last && now !== replica.epoch
    last = now
    // The restore record proves that the cluster is ours, but it only arrives just after the cluster comes back.
    const isDue = anew || isAsked || (stranger !== undefined && wasRestored())
    if (isDue) stranger = undefined
    if (isDue || lostSales) comparing.soon()
  })
  const comparing = backgroundJob(options, {
    name: 'lost-sales',
    does: 'compare the journal with the cluster',
    // A running watch can miss a cluster rollback. The sequences reveal a rollback, so read them regularly.
    everyMs: 60_000,
    againMs: 5_000,
    atOnce: true,
    async work(signal) {
      await compare(signal)
      await finishForOlder(connection, replica)
    },
    /** Nothing is written to the data folder after closing. */
    async onClose() {
      stopListening()
      await noted.catch(() => {})
    },
  })
  return comparing
}

/** Records a lost sale or step and blocks its places. Another terminal may have a newer version of the order. */
export async function listLost(
  { connection, replica }: Uses<'connection' | 'replica'>,
  lost: StoredLostSale,
): Promise<void> {
  const key = keyspace.lost.key(lost.terminalId, lost.lostId)
  for (;;) {
    const kv = await connection.get(key)
    const there = kv && keyspace.lost.edit(kv)
    // A swap is one step on two orders, and each order needs its own record.
    if (there && there.orderId !== lost.orderId)
      return listLost({ connection, replica }, { ...lost, lostId: `${lost.lostId}.${lost.orderId}` })
    const isNews = !there || (lost.order?.operations.length ?? 0) > (there.order?.operations.length ?? 0)
    if (there?.settled) {
      // The order has been recovered since it was found missing, but without the steps that only this journal contains.
      const step = isNews && there.settled.broughtBack && !lost.action && lost.order?.steps?.at(-1)
      if (step && lost.order)
        await listLost({ connection, replica }, lostStep(lost.order, step.operationId, step.terminalId))
      return
    }
    const given = there && isNews ? await keptFor(connection, there) : []
    const { succeeded, revision } = await connection.txn(
      keepingTxn(replica.state, isNews ? lost : there, kv, given),
    )
    if (succeeded) return
    await replica.reached(revision)
  }
}
