import { hash } from 'node:crypto'
import type { Faker } from '@faker-js/faker'
import type { Role } from '#shared/users/roles'
import type { BulkEntry } from '../../../cluster/etcd/bulk'
import { keyspace, releaseFormatVersion } from '../../../data/keyspace'
import type { PopulateSettings } from './settings'

/** The number of first names, and of last names, from which people's names are generated. */
const namePool = 500
const tillCount = 4

export interface PopulatedTill {
  terminalId: string
  seller: { username: string; name: string }
}

export interface People {
  tills: readonly PopulatedTill[]
  /** Computes the username of any user on demand; no names are stored. */
  username(index: number): string
  /** The tills and their cashiers. A till's folder identifies the settings that the population was generated with. */
  staff(): Generator<BulkEntry>
  users(): Generator<BulkEntry>
}

/**
 * Creates a population's users, and a cashier for each till. All share one password hash, because hashing takes 30 ms per
 * user. Usernames end in the seed and a number, so that populations do not collide.
 */
export function createPeople(settings: PopulateSettings, faker: Faker, passwordHash: string): People {
  const { seed, users, adminProbability, from } = settings
  const named = (name: string) => ({ name, plain: plain(name) })
  const firstNames = Array.from({ length: namePool }, () => named(faker.person.firstName()))
  const lastNames = Array.from({ length: namePool }, () => named(faker.person.lastName()))

  /** A user's three random numbers in [0, 1). Every purchase needs them, and a hash is cheaper than a generator. */
  const drawsOf = (index: number) => {
    const digest = hash('sha256', `${seed} user ${index}`)
    return [0, 8, 16].map(at => Number.parseInt(digest.slice(at, at + 8), 16) / 2 ** 32)
  }

  const person = (index: number) => {
    const [first = 0, last = 0, chance = 0] = drawsOf(index)
    const firstName = firstNames[Math.floor(first * namePool)] ?? named('')
    const lastName = lastNames[Math.floor(last * namePool)] ?? named('')
    const username = `${firstName.plain}.${lastName.plain}.${seed}-${index}`
    const role: Role = chance < adminProbability ? 'admin' : 'customer'
    return { username, name: `${firstName.name} ${lastName.name}`, role }
  }

  const tills = Array.from({ length: tillCount }, (_, index): PopulatedTill => {
    const name = `${firstNames[index]?.name} ${lastNames[index]?.name}`
    return { terminalId: `P${seed}-${index + 1}`, seller: { username: `till.${seed}-${index + 1}`, name } }
  })

  const userEntry = (user: { username: string; name: string; role: Role }): BulkEntry => ({
    key: keyspace.user.key(user.username),
    value: keyspace.user.encode({
      ...user,
      email: `${user.username}@example.org`,
      state: 'active',
      passwordHash,
    }),
  })

  return {
    tills,
    username: index => person(index).username,
    *staff() {
      for (const { terminalId, seller } of tills) {
        yield userEntry({ ...seller, role: 'cashier' })
        const enrolledAt = new Date(from).toISOString()
        const terminal = {
          terminalId,
          name: `Populated till of ${seller.name}`,
          enrolledAt,
          firstLevel: releaseFormatVersion,
          folder: `populate ${hash('sha256', JSON.stringify(settings))}`,
        }
        yield { key: keyspace.terminal.key(terminalId), value: keyspace.terminal.encode(terminal) }
      }
    },
    *users() {
      for (let index = 0; index < users; index++) yield userEntry(person(index))
    },
  }
}

/** Simplifies a name for use in a username: `Zoë O’Neil` becomes `zoeoneil`. */
function plain(name: string): string {
  return name
    .normalize('NFD')
    .replace(/[^A-Za-z0-9]/g, '')
    .toLowerCase()
}
