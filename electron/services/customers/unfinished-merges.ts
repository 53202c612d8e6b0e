import { noName } from '#shared/customers/profile'
import type { Connection } from '../../cluster/etcd/model'
import type { Uses } from '../../terminal/uses'
import { withDetailsOf, withoutDetailsOf } from './merged-details'
import { asRead, changed, type PersonRecord, recordOf, recordsAbove } from './records'

/**
 * Completes merges and splits made by a 0.10.0 till, which writes only the link. Updates the details and consents as the
 * current release would, so that readers need only the kept record. The merge is already in the audit trail.
 * @throws the first failure, after trying all records
 */
export async function finishMerges({ connection, replica }: Uses<'connection' | 'replica'>): Promise<void> {
  const usernames = [...replica.state.unfinishedMerges]
  const failures: unknown[] = []
  for (const finish of [takenBack, given])
    for (const username of usernames)
      try {
        const double = await recordOf(connection, username)
        const plan = double && (await finish(connection, double))
        if (!plan) continue
        // If a record has changed in the meantime, the next call retries.
        await connection.txn({
          compare: plan.read.map(({ kv }) => asRead(kv)),
          success: plan.read.map((one, at) => changed(one, { ...plan.users[at] })),
        })
      } catch (error) {
        failures.push(error)
      }
  if (failures.length > 0) throw failures[0]
}

const usersIn = (records: readonly PersonRecord[]) => records.map(({ user }) => user)

/** Reverts a record's contributions to a customer that it is no longer merged into. */
async function takenBack(connection: Connection, double: PersonRecord) {
  const { gave, mergedInto } = double.user
  if (!gave?.to || gave.to === mergedInto) return undefined
  const chain = await recordsAbove(connection, { ...double, user: { ...double.user, mergedInto: gave.to } })
  // The two records may since have been merged in the opposite direction.
  const own = chain.findIndex(({ kv }) => kv.key === double.kv.key)
  const above = own < 0 ? chain : chain.slice(0, own)
  const users = [{ gave: undefined }, ...withoutDetailsOf(double.user, usersIn(above))]
  return { read: [double, ...above], users }
}

/** Copies any details that a duplicate has not yet contributed, unless the customer is being erased. */
async function given(connection: Connection, double: PersonRecord) {
  if (double.user.gave?.to) return undefined
  const above = await recordsAbove(connection, double)
  const read = [double, ...above]
  if (above.length === 0 || read.some(({ user }) => user.name === noName)) return undefined
  return { read, users: withDetailsOf(double.user, usersIn(above)) }
}
