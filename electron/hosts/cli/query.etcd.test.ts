import { describe, expect, it } from 'vitest'
import { put } from '../../cluster/etcd/txn'
import { keyspace } from '../../data/keyspace'
import { answerOf } from '../../tools/testing/cli'
import { workerCluster } from '../../tools/testing/worker-cluster'

const passwordHash = '$argon2id$v=19$m=19456,t=2,p=1$c2FsdHNhbHRzYWx0c2FsdA$secret'
const user = { username: 'mira', name: 'Mira', role: 'cashier', state: 'active', passwordHash } as const

async function filled() {
  const cluster = await workerCluster()
  const connection = cluster.connection()
  const favourite = (at: string) => put('favourite:mira:e1', keyspace.favourite.encode({ at }))
  const { revision } = await connection.txn({
    compare: [],
    success: [
      put('user:mira', keyspace.user.encode({ ...user, pinHash: passwordHash })),
      put('user:nobody', `not JSON ${passwordHash}`),
      favourite('2026-11-20T10:00:00Z'),
    ],
  })
  await connection.txn({ compare: [], success: [favourite('2026-11-20T11:00:00Z')] })
  const where = ['--endpoints', cluster.endpoints.join(','), '--namespace', connection.namespace]
  const ask = (question: unknown, ...flags: string[]) =>
    answerOf(['query', JSON.stringify(question), ...where, ...flags])
  return { connection, revision, ask }
}

const keysOf = (lines: readonly string[]) => lines.map(line => (JSON.parse(line) as { key: string }).key)

describe('query', () => {
  it('row 16: a JSON query prints one row per line, and reports when there are more', async () => {
    const { ask } = await filled()
    const all = await ask({ range: ['a', 'z'] })
    expect(keysOf(all.out)).toEqual(['favourite:mira:e1', 'user:mira', 'user:nobody'])
    const one = await ask({ prefix: 'user:', limit: 1 })
    expect(keysOf(one.out)).toEqual(['user:mira'])
    const [, next = ''] = one.err.join().split('The results were limited to 1. To continue, run this query: ')
    const rest = await ask(JSON.parse(next))
    expect([keysOf(rest.out), rest.err]).toEqual([['user:nobody'], []])
  })

  it('reports an empty result, and exits with 3 only if requested', async () => {
    const { ask } = await filled()
    const nothing = { out: [], err: ['No matching keys.'] }
    expect(await ask({ get: 'user:nobody-else' })).toEqual({ status: 0, ...nothing })
    expect(await ask({ get: 'user:nobody-else' }, '--fail-if-empty')).toEqual({ status: 3, ...nothing })
    expect(await ask({ get: 'user:mira' }, '--fail-if-empty')).toMatchObject({ status: 0, err: [] })
  })

  it('reports that a revision is in the future', async () => {
    const { ask, revision } = await filled()
    expect(await ask({ get: 'user:mira', revision: revision + 1e9 })).toMatchObject({
      status: 1,
      err: ['The cluster has not reached that revision yet.'],
    })
  })

  it('prints a single JSON value on request', async () => {
    const { ask } = await filled()
    const { out } = await ask({ get: 'favourite:mira:e1' }, '--json')
    expect(out.length).toBe(1)
    expect(JSON.parse(out[0] ?? '')).toMatchObject({
      rows: [{ key: 'favourite:mira:e1', value: { v: 1, at: '2026-11-20T11:00:00Z' } }],
      more: false,
    })
  })

  it('reads at a past revision, and reports when it has been compacted', async () => {
    const { ask, connection, revision } = await filled()
    for (const question of [
      { get: 'favourite:mira:e1', revision },
      { prefix: 'favourite:', revision },
      { range: ['f', 'g'], revision },
    ]) {
      const { out } = await ask(question)
      expect(out.map(line => JSON.parse(line) as unknown)).toMatchObject([
        { value: { at: '2026-11-20T10:00:00Z' }, modRevision: revision },
      ])
    }
    await connection.compact(revision + 1)
    expect(await ask({ get: 'favourite:mira:e1', revision })).toEqual({
      status: 1,
      out: [],
      err: [
        'That revision has been compacted. If you did not specify one, the cluster was compacted while the command was running, so run it again.',
      ],
    })
  })

  it('never prints a hash', async () => {
    const { ask } = await filled()
    for (const flags of [[], ['--json']]) {
      const { out } = await ask({ prefix: 'user:' }, ...flags)
      expect(out.join('\n')).toContain('Mira')
      expect(out.join('\n')).not.toContain('argon2id')
    }
  })

  it('reports an unreachable cluster', async () => {
    const { status, err } = await answerOf(['query', '{"get":"a"}', '--endpoints', 'http://127.0.0.1:1'])
    expect(status).toBe(1)
    expect(err.at(-1)).toBe('The cluster is unreachable: connect ECONNREFUSED 127.0.0.1:1.')
  })
})
