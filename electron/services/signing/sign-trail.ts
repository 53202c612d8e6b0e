import { detailOf } from '#shared/contract/actions'
import { type Signed, type SigningDeviceKind, signedName, signingDeviceKinds } from '#shared/signing/signing'
import { absent, put, unchanged } from '../../cluster/etcd/txn'
import { type AuditRecord, keyspace, prefixEnd, type StoredSigner } from '../../data/keyspace'
import { auditPart } from '../../data/keyspace/audit-chain'
import { instantOf } from '../../platform/clock'
import type { Uses } from '../../terminal/uses'
import { signingDevices, type ToSign } from './devices'

type TrailSigningDependencies = Uses<'connection' | 'terminalId' | 'clock' | 'log'>

/** The maximum time that a receipt waits for its signature. */
const signWithinMs = 1_500

/** The device named in a till's record. Undefined if that kind of device was added in a later release. */
export const deviceOf = (signer: StoredSigner | undefined): SigningDeviceKind | undefined =>
  signingDeviceKinds.find(kind => kind === signer?.device)

/**
 * Signs the unsigned receipts and Z reports in this till's audit trail, in order. This way a sale never waits for the
 * device, and anything left unsigned by a crash is signed at the next start.
 * @throws ClusterFailure
 */
export async function signTrail(options: TrailSigningDependencies): Promise<void> {
  const { connection, terminalId, clock } = options
  const { audit, signer, signature } = keyspace
  const kv = await connection.get(signer.key(terminalId))
  if (!kv) return
  let [own, revision] = [signer.edit(kv), kv.modRevision]
  let kind = deviceOf(own)
  if (!kind) return
  const from = audit.key(terminalId, auditPart(own.lastRecord + 1))
  for (const stored of (await connection.range(from, prefixEnd(audit.prefix(terminalId)))).kvs) {
    const record = audit.decode(stored.value)
    const paper = record.ok && paperOf(record.value)
    if (!paper) continue
    const { name, ...about } = { ...paper, at: instantOf(clock) }
    const signed: Signed | undefined =
      kind && (await ask(options, kind, { ...about, terminalId, lastCounter: own.lastCounter }))
    // The remaining receipts have already been delayed by this failure, so skip the device for them.
    if (!signed) kind = undefined
    own = { ...own, lastRecord: about.record, lastCounter: signed?.counter ?? own.lastCounter }
    const key = signature.key(terminalId, name)
    const once = { compare: [absent(key)], success: [put(key, signature.encode({ ...about, signed }))] }
    const result = await connection.txn({
      compare: [unchanged(kv.key, revision)],
      success: [put(kv.key, signer.encode(own)), { op: 'txn', txn: once }],
    })
    if (!result.succeeded) return
    revision = result.revision
  }
}

/** The receipt or Z report that an audit record refers to. */
function paperOf(record: AuditRecord): { name: string; record: number; hash: string } | undefined {
  const receipt = record.posting?.receipt
  if (receipt !== undefined) return { name: signedName('R', receipt), record: record.n, hash: record.hash }
  const { z, hash } = detailOf(record, 'shift-closed') ?? {}
  return z && hash ? { name: signedName('Z', z), record: record.n, hash } : undefined
}

function ask(
  { log }: TrailSigningDependencies,
  kind: SigningDeviceKind,
  what: ToSign,
): Promise<Signed | undefined> {
  return signingDevices[kind].sign(what, AbortSignal.timeout(signWithinMs)).catch((err: unknown) => {
    log.warn({ 'event.action': 'signing-failed', err }, 'the signing device did not sign')
    return undefined
  })
}
