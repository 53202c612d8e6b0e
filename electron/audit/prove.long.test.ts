import { afterAll, beforeAll, expect, it } from 'vitest'
import { startCluster, type TestCluster } from '../testing/cluster'
import { openSmallHouse } from '../testing/house'
import { quietLog as log } from '../testing/log'
import { prove } from './prove'

let cluster: TestCluster
beforeAll(async () => {
  cluster = await startCluster({ nodes: 3 })
})
afterAll(() => cluster[Symbol.asyncDispose]())

it.each(['follower', 'leader'])(
  'proves the books while one node hangs, a %s and the one that is asked first',
  async role => {
    const namespace = cluster.freshNamespace()
    const house = cluster.connection(namespace)
    await openSmallHouse(house)
    // A fresh connection, as each proof has.
    const connection = cluster.connection(namespace)
    const [first] = connection.endpoints
    const members = await house.members()
    const wanted = members.find(({ endpoint }) => (endpoint === first) === (role === 'leader'))
    if (wanted?.answers && !wanted.leader) await house.care.moveLeader(wanted.memberId ?? '')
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

it('reads on where a node hangs for all of a long deadline', async () => {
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
