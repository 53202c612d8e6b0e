import { put, remove } from '../../../cluster/etcd/txn'
import { chainHash } from '../../../data/keyspace/audit-chain'
import { edited, storedAt } from './business'
import { type NamedCorruption, notFound, recordKey, sequencesKey } from './corruption'

/** Audit records that are inconsistent with their hash chain, their till's sequences or their sale. */
export const corruptChain: NamedCorruption[] = [
  [
    'an audit record that was changed',
    b => ({
      plant: [edited(b, recordKey(2), { actor: 'somebody else' })],
      found: [`audit-chain ${recordKey(2)}`],
    }),
  ],
  [
    'an audit record with another total',
    b => ({
      plant: [edited(b, recordKey(2), { 'detail.totalMinor': 1 })],
      // Side effect: the record's total no longer matches its order.
      found: [`audit-chain ${recordKey(2)}`, `sale-audit ${b.stood} ${recordKey(2)}`],
    }),
  ],
  [
    'an audit record that is missing',
    b => ({
      plant: [remove(recordKey(2))],
      // Side effect: this was the audit record of a sale.
      found: [
        ...[notFound(b.stood), notFound(b.stood)],
        `audit-chain ${recordKey(3)}`,
        `sale-audit ${b.stood}`,
      ],
    }),
  ],
  [
    'the last audit record missing',
    b => ({
      plant: [remove(recordKey(3))],
      // Side effect: this was the audit record of a sale.
      found: [
        `number-record ${sequencesKey} ${recordKey(2)}`,
        ...[notFound(b.last), notFound(b.last)],
        `audit-ledger ${sequencesKey} ${recordKey(2)}`,
        `sale-audit ${b.last}`,
      ],
    }),
  ],
  [
    'a ledger with another audit hash',
    b => ({
      plant: [edited(b, sequencesKey, { auditHash: '0'.repeat(64) })],
      found: [`audit-ledger ${sequencesKey} ${recordKey(3)}`],
    }),
  ],
  [
    'a sale that is audited twice',
    b => {
      const { hash, ...record } = JSON.parse(storedAt(b, recordKey(3)))
      const again = { ...record, n: 4, previousHash: hash }
      const auditHash = chainHash(again)
      return {
        plant: [
          put(recordKey(4), JSON.stringify({ ...again, hash: auditHash })),
          edited(b, sequencesKey, { lastAudit: 4, auditHash }),
        ],
        found: [`sale-audit ${b.last} ${recordKey(3)} ${recordKey(4)}`],
      }
    },
  ],
]
