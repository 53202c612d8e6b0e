import { isDeepStrictEqual } from 'node:util'
import { bulkhead } from 'cockatiel'
import type { Action } from '#shared/contract/actions'
import {
  ClusterFailure,
  type Compare,
  type Connection,
  type KeyValue,
  needsMending,
  type Op,
  type Txn,
  type TxnResult,
} from '../cluster/model'
import { absent, flattened, get, packed, put, unchanged } from '../cluster/txn'
import { type AuditRecord, keyspace, type Ledger } from '../keyspace'
import { auditPart, chainHash, chainStart, numbersOf } from '../keyspace/audit-chain'
import { type Clock, instantOf } from './clock'
import { askToCompare } from './compared-journals'
import { isUnanswered } from './refusing'

/** The ledger as it was last seen, and the revision a transaction compares. */
export interface LedgerSnapshot {
  ledger: Ledger
  modRevision: number
}

/** Numbers that people have on paper. */
export type LastNumbers = Record<'lastOrder' | 'lastReceipt' | 'lastInvoice', number>

/** How far a terminal's audit trail has come: the number of its last record, and the hash that closes it. */
export type TrailMark = Pick<Ledger, 'lastAudit' | 'auditHash'>

/** What one audit record says. `subject` is the key it is about. */
export type Entry = { actor: string; subject: string } & Action

/** Who does something, as the audit trail names people. */
export interface Actor {
  username: string
}

/**
 * A terminal's ledger and audit trail. Every transaction that takes a number compares the ledger and writes it, so
 * one that was sent before the ledger moved can never be carried out after.
 */
export interface Book {
  readonly key: string
  /** Runs `work` when nothing else that takes numbers is running. A queue is four times faster than a race here. */
  inTurn<T>(work: () => Promise<T>): Promise<T>
  /**
   * The ledger as it stands. Where the cluster has forgotten something of this terminal, the ledger is moved on before
   * anything else is written, so that no two customers ever have one number; and in the same step the terminals are asked
   * to compare their journals with the cluster.
   */
  latest(): Promise<LedgerSnapshot>
  /** What the terminal's journal says: it gave these numbers, and its audit trail had come so far. */
  goOnAfter(numbers: LastNumbers, mark?: TrailMark): void
  /** The steps that write `entry` and the moved ledger, and that ledger. `moved` is the ledger with its new numbers. */
  record(moved: Ledger, entry: Entry): { ops: Op[]; ledger: Ledger; record: AuditRecord }
  /** Where the trail ends, as long as that is certain. */
  readonly mark: TrailMark | undefined
  /** A transaction that wrote `ledger` was carried out at `revision`. */
  written(ledger: Ledger, revision: number): void
  /** The ledger may have moved without us: it is read again next time. */
  forget(): void
  /**
   * An administrative step with its audit record, in one transaction, exactly once: a lost answer is settled by
   * looking whether our record is in the trail, and "no" is told only when no copy of the step can arrive any more.
   */
  administer(step: AdministrativeStep): Promise<Administered>
  /** The same, for a caller whose turn it already is: one that also waits for a basket, which is done inside. */
  administerInTurn(step: AdministrativeStep): Promise<Administered>
  /** Whether a step with this `operationId` was carried out, at whichever terminal. */
  wasAdministered(operationId: string): Promise<boolean>
  /** Settles when no administrative message that had no answer can be carried out any more. */
  settled(): Promise<void>
  /** Moves the ledger on, so that nothing that an earlier life of this terminal sent can be carried out any more. */
  fenceOff(): Promise<void>
}

/** `failure`: what is read back when a compare did not hold; its results come flat, in this order. */
export interface AdministrativeStep {
  /** Drawn by whoever asks; asked for again with it, it is the same step. */
  operationId?: string | undefined
  compare: readonly Compare[]
  success: readonly Op[]
  /** More of it, which says the number of the audit record that tells of the step. */
  recorded?(record: number): readonly Op[]
  failure?: readonly Op[]
  /** What else changes in this terminal's ledger. */
  ledger?: Partial<Ledger>
  entry: Entry
}

/** `repeated`: the step had been carried out before, under its `operationId`, and nothing was done now. */
export type Administered = TxnResult & { repeated?: true }

interface Planned {
  txn: Txn
  record: AuditRecord
  /** As the transaction leaves it. */
  ledger: Ledger
}

/** Of a terminal that has written nothing yet. */
export const emptyLedger: Ledger = { lastOrder: 0, lastReceipt: 0, lastAudit: 0, auditHash: chainStart }

/** How often an administrative step is sent before its outcome is called unknown. */
const sendTries = 4
/** How often it is planned anew: late copies of what had no answer, and fences after them, move the ledger. */
const planTries = 12

export function createBook(options: { connection: Connection; terminalId: string; clock: Clock }): Book {
  const { connection, terminalId, clock } = options
  const key = keyspace.ledger.key(terminalId)
  const queue = bulkhead(1, Number.MAX_SAFE_INTEGER)
  let current: LedgerSnapshot | undefined
  let given: LastNumbers = { lastOrder: 0, lastReceipt: 0, lastInvoice: 0 }
  /** Where the trail surely ended: only this terminal writes it, so a cluster without that record has lost it since. */
  let reached: TrailMark | undefined
  /** The ledger's revision on which an administrative message had no answer: a copy may still be carried out on it. */
  let doubtful: number | undefined

  const book: Book = {
    key,
    inTurn: work => queue.execute(work),
    async latest() {
      while (!current) {
        const kv = await connection.get(key)
        const ledger = kv ? keyspace.ledger.edit(kv) : emptyLedger
        const modRevision = kv?.modRevision ?? 0
        const numbers = highest(given, ledger)
        const isWhole = isDeepStrictEqual(numbers, highest(ledger)) && !(await hasForgotten(ledger))
        if (isWhole) book.written(ledger, modRevision)
        else await goOn(numbers, { ledger, modRevision })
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
        previousHash: moved.auditHash,
      }
      const record = { ...unsealed, hash: chainHash(unsealed) }
      const ledger = { ...moved, lastAudit: n, auditHash: record.hash }
      const ops = [
        put(keyspace.audit.key(terminalId, auditPart(n)), keyspace.audit.encode(record)),
        put(key, keyspace.ledger.encode(ledger)),
      ]
      return { ops, ledger, record }
    },
    written(ledger, revision) {
      given = highest(given, ledger)
      reached = { lastAudit: ledger.lastAudit, auditHash: ledger.auditHash }
      current = { ledger, modRevision: revision }
    },
    forget() {
      current = undefined
    },
    administer: step => book.inTurn(() => book.administerInTurn(step)),
    wasAdministered: async operationId =>
      (await connection.get(keyspace.step.key(operationId))) !== undefined,
    settled: () =>
      book.inTurn(async () => {
        if (doubtful === undefined) return
        const latest = await book.latest()
        if (doubtful === latest.modRevision && !(await fence(latest))) book.forget()
        doubtful = undefined
      }),
    fenceOff: () =>
      book.inTurn(async () => {
        if (!(await fence(await book.latest()))) book.forget()
      }),
    async administerInTurn(step) {
      /** What was sent, and the ledger it compares: each further copy of it is the same, to the letter. */
      let sent: (Planned & { latest: LedgerSnapshot }) | undefined
      let lost: ClusterFailure | undefined
      let unanswered = 0
      for (let plans = 0; ; ) {
        try {
          const latest = await book.latest()
          if (sent && sent.latest.modRevision !== latest.modRevision) {
            // No copy that compares the ledger of before can be carried out any more. Was it one of them that moved the ledger?
            const written = await isWritten(sent.record)
            if (written) return { succeeded: true, revision: written.modRevision, results: [] }
            sent = lost = undefined
            unanswered = 0
          }
          // Nothing is under way here: every copy of the plans before is dead, and none was carried out.
          if (!sent && ++plans > planTries) throw new ClusterFailure('unavailable', `${key} moves on and on`)
          sent ??= { latest, ...planned(latest, step) }
          const result = await connection.txn(sent.txn)
          if (result.succeeded) {
            book.written(sent.ledger, result.revision)
            return result
          }
          const [seen, ...rest] = flattened(result.results)
          const before = step.operationId === undefined ? undefined : rest.shift()
          const [done] = before?.op === 'get' ? before.kvs : []
          if (done) {
            book.forget()
            return { succeeded: true, revision: done.modRevision, results: [], repeated: true }
          }
          const movedTo = seen?.op === 'get' ? (seen.kvs[0]?.modRevision ?? 0) : 0
          if (movedTo === latest.modRevision && (doubtful !== movedTo || (await fence(latest))))
            return { ...result, results: rest }
          book.forget()
        } catch (error) {
          if (isUnanswered(error)) {
            lost = error
            doubtful = sent?.latest.modRevision
          }
          if (!lost || !(error instanceof ClusterFailure)) throw error
          if (++unanswered < sendTries) continue
          book.forget()
          throw lost
        }
      }
    },
  }

  function planned(latest: LedgerSnapshot, step: AdministrativeStep): Planned {
    const { operationId, compare, success, failure = [], entry } = step
    const { ops, ledger, record } = book.record({ ...latest.ledger, ...step.ledger }, entry)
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
    return { record, ledger, txn }
  }

  /**
   * Moves the ledger on unchanged, so that no copy of an earlier message can be carried out after a "no" is told.
   * @returns false when the ledger has moved: such a copy may have come first.
   */
  async function fence(latest: LedgerSnapshot): Promise<boolean> {
    const { succeeded, revision } = await connection.txn({
      compare: [unchanged(key, latest.modRevision)],
      success: [put(key, keyspace.ledger.encode(latest.ledger))],
    })
    if (!succeeded) return false
    book.written(latest.ledger, revision)
    return true
  }

  /** Whether the cluster lacks what this terminal wrote last, and with it perhaps more; unless that is known already. */
  async function hasForgotten({ auditHash, forgotten }: Ledger): Promise<boolean> {
    if (!reached || reached.lastAudit === 0) return false
    if (reached.auditHash === auditHash || reached.auditHash === forgotten) return false
    const kv = await connection.get(keyspace.audit.key(terminalId, auditPart(reached.lastAudit)))
    const record = kv && keyspace.audit.decode(kv.value)
    // One that cannot be read is there all the same.
    return !record || (record.ok && record.value.hash !== reached.auditHash)
  }

  /**
   * Goes on where the cluster has forgotten something: leaves out the numbers before `numbers`, and asks for the comparison
   * of the journals. Without an answer, or a step too late: the ledger is read again.
   * @throws ClusterFailure
   */
  async function goOn(numbers: LastNumbers, { ledger: before, modRevision }: LedgerSnapshot): Promise<void> {
    const { ops, ledger } = book.record(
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
      if (succeeded) book.written(ledger, revision)
    } catch (error) {
      if (!isUnanswered(error) || needsMending(error)) throw error
    }
  }

  async function isWritten(record: AuditRecord): Promise<KeyValue | undefined> {
    const kv = await connection.get(keyspace.audit.key(terminalId, auditPart(record.n)))
    return kv && keyspace.audit.read(kv).hash === record.hash ? kv : undefined
  }

  return book
}

function highest(...all: readonly Pick<Ledger, keyof LastNumbers>[]): LastNumbers {
  const of = (name: keyof LastNumbers) => Math.max(...all.map(one => one[name] ?? 0))
  return { lastOrder: of('lastOrder'), lastReceipt: of('lastReceipt'), lastInvoice: of('lastInvoice') }
}
