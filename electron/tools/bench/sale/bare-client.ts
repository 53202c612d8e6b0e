import { Etcd3, type ICompare, type ITxnRequest } from 'etcd3'
import { wireFor } from '../../../cluster/etcd/connection/wire'
import type { Op, Txn } from '../../../cluster/etcd/model'

/** A terminal's transaction, ready to be sent by a bare client. */
export interface PreparedTransaction {
  request: ITxnRequest
  /** The compares that check revisions. The revisions are different in this client's namespace. */
  revisions: { compare: ICompare; key: string }[]
  /** The compared keys that the transaction also writes. */
  moved: string[]
}

/**
 * By default, clients in one process share a connection, which reads sixteen watches at once. Real terminals run on
 * separate computers and each have their own connection, so each bare client gets one too.
 */
export const bareEtcd = (endpoint: string) =>
  new Etcd3({ hosts: endpoint, grpcOptions: { 'grpc.use_local_subchannel_pool': 1 } })

/** Sends the same requests as a terminal, without any application code. */
export interface BareClient {
  prepare(txn: Txn): PreparedTransaction
  /** Stores the revision of a key that this client did not write. */
  learn(key: string, modRevision: number): void
  /** @throws Error when etcd refuses the transaction. */
  send(prepared: PreparedTransaction): Promise<void>
  /** Watches the namespace and ignores the events. */
  watch(): Promise<void>
  close(): void
}

/** Longer than any benchmark takes. */
const leaseTtlSeconds = 3_600

/** The client gets its own lease, for the keys that a terminal would attach to a lease. */
export async function startBareClient(options: { endpoint: string; namespace: string }): Promise<BareClient> {
  const { endpoint, namespace } = options
  const client = bareEtcd(endpoint)
  const transact = async (request: ITxnRequest) => {
    const answer = await client.kv.txn(request)
    if (!answer.succeeded) throw new Error('A transaction that a terminal had carried out was refused')
    return Number(answer.header.revision)
  }
  const wire = wireFor(namespace)
  const { ID: leaseId } = await client.leaseClient.leaseGrant({ TTL: leaseTtlSeconds })
  const revisions = new Map<string, number>()
  const onOwnLease = (op: Op): Op => {
    if (op.op === 'txn') return { ...op, txn: { ...op.txn, success: op.txn.success.map(onOwnLease) } }
    return op.op === 'put' && op.leaseId !== undefined ? { ...op, leaseId } : op
  }

  return {
    prepare(txn) {
      const request = wire.txn({ ...txn, success: txn.success.map(onOwnLease) })
      const compares = request.compare ?? []
      const written = new Set(putKeys(txn.success))
      const found = txn.compare.flatMap(({ key, target }, n) => {
        const compare = compares[n]
        return target === 'mod' && compare ? [{ compare, key }] : []
      })
      return {
        request,
        revisions: found,
        moved: found.map(({ key }) => key).filter(key => written.has(key)),
      }
    },
    learn: (key, modRevision) => void revisions.set(key, modRevision),
    async send({ request, revisions: wanted, moved }) {
      for (const { compare, key } of wanted) compare.mod_revision = revisions.get(key) ?? 0
      const revision = await transact(request)
      for (const key of moved) revisions.set(key, revision)
    },
    async watch() {
      const watcher = await client.watch().prefix(namespace).create()
      watcher.on('error', error => {
        throw error
      })
    },
    close: () => client.close(),
  }
}

function putKeys(ops: readonly Op[]): string[] {
  return ops.flatMap(op => (op.op === 'txn' ? putKeys(op.txn.success) : op.op === 'put' ? [op.key] : []))
}
