import { Refusal } from '#shared/contract/refusals'
import type { Service } from '#shared/contract/service'
import { found } from '../../terminal/edit-record'
import { registrationEnded } from './addresses'
import { withDetailsGiven, withoutDetailsOf } from './merged-details'
import type { CustomerDependencies } from './options'
import {
  changed,
  entryAbout,
  linkedAtMost,
  livingPerson,
  type PersonRecord,
  recordOf,
  recordsAbove,
  recordsOf,
  withDoubles,
  without,
  writeRecords,
} from './records'

/** Households and merges. Both ends of a link refer to each other, and are written in one transaction. */
export type CustomerLinks = Service<'customerRecords', 'joinHousehold' | 'leaveHousehold' | 'merge' | 'split'>

export function requireFew(records: readonly PersonRecord[]): void {
  if (records.length > linkedAtMost) throw new Refusal('TOO_MANY_LINKED', { most: linkedAtMost })
}

/** Without this check, whoever registered one record could access the other record's orders or get emails about them. */
function requireNoAccount(kept: PersonRecord, double: PersonRecord): void {
  const account = [kept, double].find(({ user }) => user.passwordHash !== undefined)
  if (!account) return
  const { email, unconfirmed, username } = account.user
  throw new Refusal('MERGE_UNCONFIRMED', {
    login: email ?? unconfirmed?.email ?? username,
    isKept: account === kept,
  })
}

export function createLinks(parts: CustomerDependencies): CustomerLinks {
  const { connection } = parts
  /** Whichever of the customer's records belongs to a household, even a duplicate. Falls back to their own record. */
  async function housed(username: string) {
    const person = await livingPerson(connection, username)
    return (await withDoubles(connection, person)).find(({ user }) => user.household) ?? person
  }
  const householdOf = async (person: PersonRecord) => [
    person,
    ...(await recordsOf(connection, person.user.household)),
  ]

  return {
    joinHousehold: (by, request) =>
      writeRecords(parts, async () => {
        const [person, other] = await Promise.all([housed(request.username), housed(request.with)])
        const own = await householdOf(person)
        if (own.some(({ kv }) => kv.key === other.kv.key)) return undefined
        const read = [...own, ...(await householdOf(other))]
        requireFew(read)
        const members = read.map(({ user }) => user.username)
        return {
          read,
          success: read.map(one => changed(one, { household: without(members, [one.user.username]) })),
          entry: entryAbout(person.user.username, by, { action: 'household-joined', detail: {} }),
        }
      }),

    leaveHousehold: (by, { username }) =>
      writeRecords(parts, async () => {
        const person = found(await recordOf(connection, username), 'customer', username)
        if (!person.user.household) return undefined
        const read = await householdOf(person)
        const left = (one: PersonRecord) =>
          one === person ? undefined : without(one.user.household, [username])
        return {
          read,
          success: read.map(one => changed(one, { household: left(one) })),
          entry: entryAbout(username, by, { action: 'household-left', detail: {} }),
        }
      }),

    merge: (by, request) =>
      writeRecords(parts, async () => {
        const [double, person] = await Promise.all([
          livingPerson(connection, request.username),
          livingPerson(connection, request.into),
        ])
        if (double.kv.key === person.kv.key) return undefined
        const read = [...(await withDoubles(connection, double)), ...(await withDoubles(connection, person))]
        requireFew(read)
        if (!request.isConfirmed) requireNoAccount(person, double)
        const { username } = double.user
        const [given, filled] = withDetailsGiven(double.user, person.user)
        return {
          read,
          success: [
            changed(double, { ...given, mergedInto: person.user.username, unconfirmed: undefined }),
            // A duplicate cannot sign in, so it could never confirm its address.
            ...registrationEnded(double.user),
            changed(person, { ...filled, doubles: [...(person.user.doubles ?? []), username] }),
          ],
          entry: entryAbout(username, by, { action: 'customer-merged', detail: {} }),
        }
      }),

    split: (by, { username }) =>
      writeRecords(parts, async () => {
        const double = found(await recordOf(connection, username), 'customer', username)
        if (double.user.mergedInto === undefined) return undefined
        const above = await recordsAbove(connection, double)
        const left = withoutDetailsOf(
          double.user,
          above.map(({ user }) => user),
        )
        return {
          read: [double, ...above],
          success: [
            changed(double, { mergedInto: undefined, gave: undefined }),
            ...above.map((one, at) =>
              changed(one, { ...left[at], doubles: without(one.user.doubles, [username]) }),
            ),
          ],
          entry: entryAbout(username, by, { action: 'customer-split', detail: {} }),
        }
      }),
  }
}
