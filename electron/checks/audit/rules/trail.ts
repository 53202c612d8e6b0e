import type { ActionName } from '#shared/contract/actions'
import { coded } from '#shared/languages/coded'
import { tillElsewhere } from '#shared/orders/elsewhere'
import { type AuditRecord, keyspace } from '../../../data/keyspace'
import { type ChainEnd, type Facts, type IssuedNumbers, nothingGiven } from '../reading/facts'
import type { DecodedRecord } from '../reading/read'
import type { AuditRule } from '../rule'
import { recordHash } from './record-hash'

/** An audit record and the one before it in its terminal's chain. */
export interface AuditTrailLink {
  evidence: Facts['evidence']
  running: Facts['drawers']['running']
  record: DecodedRecord<AuditRecord>
  /** Undefined for the first record found. */
  before: ChainEnd | undefined
}

/** Stands in for the predecessor of a chain's first record. */
const noRecord: ChainEnd = { key: '', createRevision: 0, n: 0, hash: '', given: nothingGiven }

/** The record number in a record's key. */
export const numberOf = ({ parts }: DecodedRecord<AuditRecord>) => Number(parts[1])

const auditChain: AuditRule<AuditTrailLink> = {
  name: 'audit-chain',
  *findings({ record, before = noRecord }) {
    const { key, value, text } = record
    if (recordHash(text) !== value.hash) yield { keys: [key], detail: coded.finding.hashWrong() }
    if (numberOf(record) !== before.n + 1) yield { keys: [key], detail: coded.finding.comesAfter(before.n) }
    else if (value.previousHash !== before.hash)
      yield { keys: before.n === 0 ? [key] : [key, before.key], detail: coded.finding.recordUnsealed() }
  },
}

/** The action that a terminal records when it skips numbers whose orders were lost in a restore. */
export const skipping: ActionName = 'numbers-skipped'

const auditNumbers: AuditRule<AuditTrailLink> = {
  name: 'audit-numbers',
  *findings({ evidence, record, before = noRecord }) {
    const { key, value } = record
    if (!evidence.isDue('numbers', value.terminalId, before.createRevision)) return
    if (!value.numbers) yield { keys: [key], detail: coded.finding.numbersUnsaid() }
    // The numbers can only be checked if the previous record exists.
    else if (numberOf(record) === before.n + 1) {
      const given = givenBy(value)
      for (const kind of ['order', 'receipt', 'invoice'] as const)
        if (
          given[kind] !== before.given[kind] &&
          given[kind] !== before.given[kind] + 1 &&
          !(value.action === skipping && given[kind] > before.given[kind])
        )
          yield {
            keys: [key],
            detail: coded.finding.numberComesAfter(coded.term[kind](), given[kind], before.given[kind]),
          }
    }
  },
}

/** The last numbers that had been issued when a record was written. */
export function givenBy({ numbers }: AuditRecord): IssuedNumbers {
  return { order: numbers?.order ?? 0, receipt: numbers?.receipt ?? 0, invoice: numbers?.invoice ?? 0 }
}

/** The rules checked for each link as the records are read. */
export const chainRules = [auditChain, auditNumbers]

const auditSequences: AuditRule<Facts> = {
  name: 'audit-ledger',
  *findings({ allSequences, chains }) {
    for (const terminalId of new Set([...allSequences.keys(), ...chains.keys()])) {
      const end = chains.get(terminalId) ?? { key: undefined, n: 0, hash: '' }
      const sequences = allSequences.get(terminalId)
      const keys = [keyspace.ledger.key(terminalId), ...(end.key === undefined ? [] : [end.key])]
      if (!sequences) yield { keys, detail: coded.finding.noLedger(terminalId) }
      else if (sequences.lastAudit !== end.n)
        yield { keys, detail: coded.finding.endDiffers(end.n, sequences.lastAudit) }
      else if (sequences.auditHash !== end.hash)
        yield { keys, detail: coded.finding.otherHashThanRecord(end.n) }
    }
  },
}

const saleAudit: AuditRule<Facts> = {
  name: 'sale-audit',
  *findings({ orders, sales }) {
    for (const { key, status, soldBy, soldForMinor } of orders.values()) {
      // An import writes audit records for its transactions, not for individual sales.
      if (status !== 'sold' || soldBy === tillElsewhere) continue
      const records = sales.get(key) ?? []
      const [first, ...more] = records
      if (!first) yield { keys: [key], detail: coded.finding.saleUnrecorded() }
      else if (more.length > 0)
        yield {
          keys: [key, ...records.map(record => record.key)],
          detail: coded.finding.saleRecordedOften(records.length),
        }
      else if (first.total !== soldForMinor || first.terminalId !== soldBy)
        yield {
          keys: [key, first.key],
          detail: coded.finding.saleDiffers(soldBy, soldForMinor, first.terminalId, String(first.total)),
        }
    }
    for (const [subject, records] of sales)
      if (!orders.has(subject))
        yield {
          keys: [...records.map(record => record.key), subject],
          detail: coded.finding.noSale(subject),
        }
  },
}

export const trailRules = [auditSequences, saleAudit]
