import { afterAll, beforeAll, expect, it } from 'vitest'
import { put } from '../../cluster/etcd/txn'
import { startCluster, type TestCluster } from '../../tools/testing/cluster'
import { fillUp } from '../../tools/testing/full-store'
import { quietLog as log } from '../../tools/testing/log'
import { openSmallVenue } from '../../tools/testing/venue'
import { prove } from './prove'

let cluster: TestCluster
beforeAll(async () => {
  cluster = await startCluster({ nodes: 3 })
})
afterAll(() => cluster[Symbol.asyncDispose]())

it.each(['follower', 'leader'])(
  'completes an integrity check when the first node contacted is a hung %s',
  async role => {
    const namespace = cluster.freshNamespace()
    const venue = cluster.connection(namespace)
    await openSmallVenue(venue)
    // Use a fresh connection, as every integrity check does.
    const connection = cluster.connection(namespace)
    const [first] = connection.endpoints
    const members = await venue.members()
    const wanted = members.find(({ endpoint }) => (endpoint === first) === (role === 'leader'))
    if (wanted?.answers && !wanted.leader) await venue.care.moveLeader(wanted.memberId ?? '')
    const hanging = cluster.nodes.find(({ endpoint }) => endpoint === first)
    hanging?.signal('SIGSTOP')
    try {
      const { found, counts } = await prove(connection, log, () => {})
      expect(found).toEqual({})
      expect(counts.keys).toBeGreaterThan(0)
    } finally {
      hanging?.signal('SIGCONT')
    }
  },
)

it('audits a full store without querying the tills', async () => {
  const venue = cluster.connection()
  await openSmallVenue(venue)
  await venue.txn({ compare: [], success: [put('event:torn', '{')] })
  await fillUp(cluster)
  const { found, terminals } = await prove(venue, log, () => {}).finally(() => venue.care.disarm())
  expect({ found, terminals }).toEqual({ found: { values: 1 }, terminals: undefined })
})

it('restarts when the cluster is compacted during the check', async () => {
  const venue = cluster.connection()
  await openSmallVenue(venue)
  let compactedAt = 0
  const pages: typeof venue.pages = async function* (prefix, options) {
    if (prefix === '' && compactedAt === 0) {
      compactedAt = (await cluster.connection().txn({ compare: [], success: [put('later', '')] })).revision
      await venue.compact(compactedAt)
    }
    yield* venue.pages(prefix, options)
  }
  const { found, revision } = await prove({ ...venue, pages }, log, () => {})
  expect(found).toEqual({})
  expect(revision).toBeGreaterThanOrEqual(compactedAt)
})

it('keeps reading when a node hangs for the whole of a long deadline', async () => {
  const connection = cluster.connection()
  const [first] = connection.endpoints
  const hanging = cluster.nodes.find(({ endpoint }) => endpoint === first)
  hanging?.signal('SIGSTOP')
  try {
    expect(await connection.range('', '~')).toMatchObject({ count: 0 })
  } finally {
    hanging?.signal('SIGCONT')
  }
})
