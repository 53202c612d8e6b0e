import { expect, it } from 'vitest'
import { put } from '../../cluster/etcd/txn'
import { keyspace } from '../../data/keyspace'
import { auditPart, chainHash } from '../../data/keyspace/audit-chain'
import { cash, newSale, seats, type TestTerminal } from '../../tools/testing/terminal'
import { smallVenue } from '../../tools/testing/venue'
import { venueForEachTest } from '../../tools/testing/venue-for-each-test'
import { auditKeyspace } from './audit-keyspace'

const venue = venueForEachTest({ audited: false })
const brokenRules = async () => new Set((await auditKeyspace(venue.keys)).violations.map(({ rule }) => rule))

async function sell({ selling, seller }: TestTerminal, slot: number) {
  const sale = newSale()
  await selling.hold(seller, { ...sale, wanted: seats(slot) })
  await selling.commit(seller, { ...sale, payments: cash(smallVenue.hall.adultMinor) })
}

/** Sells as the earliest builds did, writing audit records without numbers. */
async function sellWithoutNumbers(till: TestTerminal, slot: number) {
  const { auditLog } = till
  const { record: today } = auditLog
  auditLog.record = (moved, entry) => {
    const planned = today(moved, entry)
    const unsealed = { ...planned.record, numbers: undefined }
    const record = { ...unsealed, hash: chainHash(unsealed) }
    const sequences = { ...planned.sequences, auditHash: record.hash }
    const key = keyspace.audit.key(till.id, auditPart(record.n))
    return {
      record,
      sequences,
      ops: [put(key, keyspace.audit.encode(record)), put(auditLog.key, keyspace.ledger.encode(sequences))],
    }
  }
  await sell(till, slot)
  auditLog.record = today
}

it('applies a rule to each till from the revision at which that till first wrote the required evidence', async () => {
  const [updated, older] = [await venue.start('T01'), await venue.start('T02')]
  await sellWithoutNumbers(updated, 0)
  await sellWithoutNumbers(updated, 1)
  await sell(updated, 2)
  await sellWithoutNumbers(older, 3)
  expect(await brokenRules()).toEqual(new Set())

  await sellWithoutNumbers(updated, 4)
  expect(await brokenRules()).toEqual(new Set(['audit-numbers', 'number-record']))
})
