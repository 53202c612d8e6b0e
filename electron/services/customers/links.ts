import { Refusal } from '#shared/contract/refusals'
import type { Service } from '#shared/contract/service'
import { found } from '../../terminal/edit-record'
import type { Parts } from './options'
import {
  changed,
  entryAbout,
  linkedAtMost,
  livingPerson,
  type PersonRecord,
  recordOf,
  recordsOf,
  withDoubles,
  without,
  writeRecords,
} from './records'

/** Households and merges. Both ends of a link name each other, and one transaction writes both. */
export type Links = Service<'customerRecords', 'joinHousehold' | 'leaveHousehold' | 'merge' | 'split'>

function requireFew(records: readonly PersonRecord[]): void {
  if (records.length > linkedAtMost) throw new Refusal('TOO_MANY_LINKED', { most: linkedAtMost })
}

/** Whoever registered a record gets the other's orders by its password, or news of them at its address. */
function requireNoAccount(kept: PersonRecord, double: PersonRecord): void {
  const account = [kept, double].find(({ user }) => user.passwordHash !== undefined)
  if (!account) return
  const { email, username } = account.user
  throw new Refusal('MERGE_UNCONFIRMED', { login: email ?? username, isKept: account === kept })
}

export function createLinks(parts: Parts): Links {
  const { connection } = parts
  const both = (one: string, other: string) =>
    Promise.all([livingPerson(connection, one), livingPerson(connection, other)])
  const householdOf = async (person: PersonRecord) => [
    person,
    ...(await recordsOf(connection, person.user.household)),
  ]

  return {
    joinHousehold: (by, wish) =>
      writeRecords(parts, async () => {
        const [person, other] = await both(wish.username, wish.with)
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

    merge: (by, wish) =>
      writeRecords(parts, async () => {
        const [double, person] = await both(wish.username, wish.into)
        if (double.kv.key === person.kv.key) return undefined
        const read = [...(await withDoubles(connection, double)), ...(await withDoubles(connection, person))]
        requireFew(read)
        if (!wish.isConfirmed) requireNoAccount(person, double)
        const { username } = double.user
        return {
          read,
          success: [
            changed(double, { mergedInto: person.user.username }),
            changed(person, { doubles: [...(person.user.doubles ?? []), username] }),
          ],
          entry: entryAbout(username, by, { action: 'customer-merged', detail: {} }),
        }
      }),

    split: (by, { username }) =>
      writeRecords(parts, async () => {
        const double = found(await recordOf(connection, username), 'customer', username)
        const { mergedInto } = double.user
        if (mergedInto === undefined) return undefined
        const person = found(await recordOf(connection, mergedInto), 'customer', mergedInto)
        return {
          read: [double, person],
          success: [
            changed(double, { mergedInto: undefined }),
            changed(person, { doubles: without(person.user.doubles, [username]) }),
          ],
          entry: entryAbout(username, by, { action: 'customer-split', detail: {} }),
        }
      }),
  }
}
