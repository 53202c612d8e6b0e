import { isDeepStrictEqual } from 'node:util'
import { bulkhead } from 'cockatiel'
import type { AuditAction } from '#shared/contract/actions'
import type { Posting } from '#shared/drawers/posting'
import {
  ClusterFailure,
  type Compare,
  type Connection,
  type KeyValue,
  needsMending,
  type Op,
  type Txn,
  type TxnResult,
} from '../cluster/etcd/model'
import { absent, flattened, get, packed, put, unchanged } from '../cluster/etcd/txn'
import { type AuditRecord, keyspace, type Sequences } from '../data/keyspace'
import { auditPart, chainHash, chainStart, numbersOf } from '../data/keyspace/audit-chain'
import { type Clock, instantOf } from '../platform/clock'
import { askToCompare } from './compared-journals'
import { isUnanswered } from './refusing'

/** The sequences as last seen, with the revision that a transaction compares against. */
export interface SequencesSnapshot {
  sequences: Sequences
  modRevision: number
}

/** The numbers that appear on printed documents. */
export type LastSequenceNumbers = Record<'lastOrder' | 'lastReceipt' | 'lastInvoice', number>

/** The position of a terminal's audit trail: the number and hash of its last record. */
export type TrailMark = Pick<Sequences, 'lastAudit' | 'auditHash'>

/** The content of one audit record. `subject` is the key that the record refers to. */
export type AuditLogEntry = { actor: string; subject: string; posting?: Posting | undefined } & AuditAction

/** The user who performs an action, as identified in the audit trail. */
export interface Actor {
  username: string
}

/**
 * A terminal's sequences and audit trail. Every transaction that allocates a number compares and writes the sequences.
 * Once the sequences have changed, a transaction that was sent earlier can never be applied.
 */
export interface AuditLog {
  readonly key: string
  /** The application version, which is stored in each record. */
  readonly version: string | undefined
  /** Runs `work` once nothing else is allocating numbers. Queueing is four times faster here than letting the calls race. */
  inTurn<T>(work: () => Promise<T>): Promise<T>
  /**
   * The current sequences. If the cluster has lost some of this terminal's writes, the sequences are advanced before
   * anything else is written, so that no number is issued twice. The same step asks the terminals to compare their
   * journals with the cluster.
   */
  latest(): Promise<SequencesSnapshot>
  /** Takes the last numbers and the end of the audit trail from the terminal's journal. */
  goOnAfter(numbers: LastSequenceNumbers, mark?: TrailMark): void
  /** Returns the writes for `entry` and for the sequences, plus the new sequences. `moved` must already have the new numbers. */
  record(moved: Sequences, entry: AuditLogEntry): { ops: Op[]; sequences: Sequences; record: AuditRecord }
  /** The end of the trail, if known for certain. */
  readonly mark: TrailMark | undefined
  /** Records that a transaction wrote `sequences` at `revision`. */
  written(sequences: Sequences, revision: number): void
  /** Invalidates the cached sequences, which may have changed, so that they are reread next time. */
  forget(): void
  /**
   * Applies an administrative step and its audit record in one transaction, exactly once. After a lost response it looks
   * for the record in the trail. It reports failure only when no copy of the step can still succeed.
   */
  administer(step: AdministrativeStep): Promise<Administered>
  /** Like `administer`, but for a caller that is already inside `inTurn`, where the caller can also wait for a basket. */
  administerInTurn(step: AdministrativeStep): Promise<Administered>
  /** Whether a step with this `operationId` has been applied, at any terminal. */
  wasAdministered(operationId: string): Promise<boolean>
  /** Resolves when no unanswered administrative message can still be applied. */
  settled(): Promise<void>
  /** Writes the sequences back, so that no request from an earlier run of this terminal can still be applied. */
  fenceOff(): Promise<void>
}

/** `failure` lists the reads to make if a compare fails; their results are returned flattened, in the same order. */
export interface AdministrativeStep {
  /** Idempotency key, chosen by the caller. A retry with the same id does not repeat the step. */
  operationId?: string | undefined
  compare: readonly Compare[]
  success: readonly Op[]
  /** Further writes that need the number of the step's audit record. */
  recorded?(record: number): readonly Op[]
  failure?: readonly Op[]
  /** Other changes to this terminal's sequences. */
  sequences?: Partial<Sequences>
  entry: AuditLogEntry
  /** Further audit records for the same step. They are numbered after `entry`. */
  moreEntries?: readonly AuditLogEntry[]
}

/** `repeated` means that the step had already been applied under its `operationId`, so this call did nothing. */
export type Administered = TxnResult & { repeated?: true }

interface PlannedAuditWrite {
  txn: Txn
  record: AuditRecord
  /** The sequences after the transaction. */
  sequences: Sequences
}

/** The sequences of a terminal that has written nothing yet. */
export const emptySequences: Sequences = { lastOrder: 0, lastReceipt: 0, lastAudit: 0, auditHash: chainStart }

/** How many times an administrative step is sent before its outcome is reported as unknown. */
const sendTries = 4
/** How many times a step is planned. The sequences can be changed by late copies of unanswered requests, and by fences. */
const planTries = 12

export function createAuditLog(options: {
  connection: Connection
  terminalId: string
  clock: Clock
  version?: string | undefined
}): AuditLog {
  const { connection, terminalId, clock, version } = options
  const key = keyspace.ledger.key(terminalId)
  const queue = bulkhead(1, Number.MAX_SAFE_INTEGER)
  let current: SequencesSnapshot | undefined
  let given: LastSequenceNumbers = { lastOrder: 0, lastReceipt: 0, lastInvoice: 0 }
  /** The last confirmed end of the trail. Only this terminal writes the trail, so a missing record means data loss. */
  let reached: TrailMark | undefined
  /** The sequences revision that an unanswered administrative request compares against. That request may still succeed. */
  let outcomeUnknown: number | undefined

  const auditLog: AuditLog = {
    key,
    version,
    inTurn: work => queue.execute(work),
    async latest() {
      while (!current) {
        const kv = await connection.get(key)
        const sequences = kv ? keyspace.ledger.edit(kv) : emptySequences
        const modRevision = kv?.modRevision ?? 0
        const numbers = highest(given, sequences)
        const isWhole = isDeepStrictEqual(numbers, highest(sequences)) && !(await hasForgotten(sequences))
        if (isWhole) auditLog.written(sequences, modRevision)
        else await goOn(numbers, { sequences, modRevision })
      }
      return current
    },
    get mark() {
      return current && reached
    },
    goOnAfter(numbers, mark) {
      given = highest(given, numbers)
      reached = mark
    },
    record(moved, entry) {
      const n = moved.lastAudit + 1
      const numbers = numbersOf(moved)
      const unsealed = {
        n,
        terminalId,
        at: instantOf(clock),
        ...entry,
        numbers,
        version,
        previousHash: moved.auditHash,
      }
      const record = { ...unsealed, hash: chainHash(unsealed) }
      const sequences = { ...moved, lastAudit: n, auditHash: record.hash }
      const ops = [
        put(keyspace.audit.key(terminalId, auditPart(n)), keyspace.audit.encode(record)),
        put(key, keyspace.ledger.encode(sequences)),
      ]
      return { ops, sequences, record }
    },
    written(sequences, revision) {
      given = highest(given, sequences)
      reached = { lastAudit: sequences.lastAudit, auditHash: sequences.auditHash }
      current = { sequences, modRevision: revision }
    },
    forget() {
      current = undefined
    },
    administer: step => auditLog.inTurn(() => auditLog.administerInTurn(step)),
    wasAdministered: async operationId =>
      (await connection.get(keyspace.step.key(operationId))) !== undefined,
    settled: () =>
      auditLog.inTurn(async () => {
        if (outcomeUnknown === undefined) return
        const latest = await auditLog.latest()
        if (outcomeUnknown === latest.modRevision && !(await fence(latest))) auditLog.forget()
        outcomeUnknown = undefined
      }),
    fenceOff: () =>
      auditLog.inTurn(async () => {
        if (!(await fence(await auditLog.latest()))) auditLog.forget()
      }),
    async administerInTurn(step) {
      /** The transaction that was sent, and the sequences that it compares. Every retry is identical. */
      let sent: (PlannedAuditWrite & { latest: SequencesSnapshot }) | undefined
      let lost: ClusterFailure | undefined
      let unanswered = 0
      for (let plans = 0; ; ) {
        try {
          const latest = await auditLog.latest()
          if (sent && sent.latest.modRevision !== latest.modRevision) {
            // The sequences have changed, so no earlier copy can still succeed. Check whether one of those copies changed
            // them.
            const written = await isWritten(sent.record)
            if (written) return { succeeded: true, revision: written.modRevision, results: [] }
            sent = lost = undefined
            unanswered = 0
          }
          // Giving up is safe here, because no copy of an earlier plan has been applied or can still be applied.
          if (!sent && ++plans > planTries) throw new ClusterFailure('unavailable', `${key} moves on and on`)
          sent ??= { latest, ...planned(latest, step) }
          const result = await connection.txn(sent.txn)
          if (result.succeeded) {
            auditLog.written(sent.sequences, result.revision)
            return result
          }
          const [seen, ...rest] = flattened(result.results)
          const before = step.operationId === undefined ? undefined : rest.shift()
          const [done] = before?.op === 'get' ? before.kvs : []
          if (done) {
            auditLog.forget()
            return { succeeded: true, revision: done.modRevision, results: [], repeated: true }
          }
          const movedTo = seen?.op === 'get' ? (seen.kvs[0]?.modRevision ?? 0) : 0
          if (movedTo === latest.modRevision && (outcomeUnknown !== movedTo || (await fence(latest))))
            return { ...result, results: rest }
          auditLog.forget()
        } catch (error) {
          if (isUnanswered(error)) {
            lost = error
            outcomeUnknown = sent?.latest.modRevision
          }
          if (!lost || !(error instanceof ClusterFailure)) throw error
          if (++unanswered < sendTries) continue
          auditLog.forget()
          throw lost
        }
      }
    },
  }

  function planned(latest: SequencesSnapshot, step: AdministrativeStep): PlannedAuditWrite {
    const { operationId, compare, success, failure = [], entry } = step
    let { ops, sequences, record } = auditLog.record({ ...latest.sequences, ...step.sequences }, entry)
    for (const more of step.moreEntries ?? []) {
      const next = auditLog.record(sequences, more)
      // Each record writes the sequences, so keep only the last of those writes.
      ops = [...ops.slice(0, -1), ...next.ops]
      sequences = next.sequences
    }
    const stepKey = operationId === undefined ? [] : [keyspace.step.key(operationId)]
    const text = keyspace.step.encode({ terminalId, n: record.n })
    const txn = packed({
      compare: [unchanged(key, latest.modRevision), ...stepKey.map(absent), ...compare],
      success: [
        ...success,
        ...(step.recorded?.(record.n) ?? []),
        ...stepKey.map(one => put(one, text)),
        ...ops,
      ],
      failure: [get(key), ...stepKey.map(one => get(one)), ...failure],
    })
    return { record, sequences, txn }
  }

  /**
   * Writes the sequences back with the same value, so that no earlier request can succeed after a failure is reported.
   * @returns false if the sequences have changed, in which case an earlier request may have arrived first
   */
  async function fence(latest: SequencesSnapshot): Promise<boolean> {
    const { succeeded, revision } = await connection.txn({
      compare: [unchanged(key, latest.modRevision)],
      success: [put(key, keyspace.ledger.encode(latest.sequences))],
    })
    if (!succeeded) return false
    auditLog.written(latest.sequences, revision)
    return true
  }

  /** Whether the cluster has lost this terminal's last audit record, and perhaps more. False once the loss has been handled. */
  async function hasForgotten({ auditHash, forgotten }: Sequences): Promise<boolean> {
    if (!reached || reached.lastAudit === 0) return false
    if (reached.auditHash === auditHash || reached.auditHash === forgotten) return false
    const kv = await connection.get(keyspace.audit.key(terminalId, auditPart(reached.lastAudit)))
    const record = kv && keyspace.audit.decode(kv.value)
    // An unreadable record still counts as present.
    return !record || (record.ok && record.value.hash !== reached.auditHash)
  }

  /**
   * Continues after the cluster has lost data: advances the sequences to `numbers` and asks the terminals to compare
   * their journals. After a lost response or a conflict, the sequences are reread.
   * @throws ClusterFailure
   */
  async function goOn(
    numbers: LastSequenceNumbers,
    { sequences: before, modRevision }: SequencesSnapshot,
  ): Promise<void> {
    const { ops, sequences } = auditLog.record(
      { ...before, ...numbers, ...(reached && { forgotten: reached.auditHash }) },
      { actor: terminalId, action: 'numbers-skipped', subject: key, detail: { ...numbers } },
    )
    const asked = await askToCompare(connection, terminalId)
    try {
      const txn = {
        compare: [unchanged(key, modRevision), ...asked.compare],
        success: [...ops, ...asked.success],
      }
      const { succeeded, revision } = await connection.txn(txn)
      if (succeeded) auditLog.written(sequences, revision)
    } catch (error) {
      if (!isUnanswered(error) || needsMending(error)) throw error
    }
  }

  async function isWritten(record: AuditRecord): Promise<KeyValue | undefined> {
    const kv = await connection.get(keyspace.audit.key(terminalId, auditPart(record.n)))
    return kv && keyspace.audit.read(kv).hash === record.hash ? kv : undefined
  }

  return auditLog
}

function highest(...all: readonly Pick<Sequences, keyof LastSequenceNumbers>[]): LastSequenceNumbers {
  const of = (name: keyof LastSequenceNumbers) => Math.max(...all.map(one => one[name] ?? 0))
  return { lastOrder: of('lastOrder'), lastReceipt: of('lastReceipt'), lastInvoice: of('lastInvoice') }
}
