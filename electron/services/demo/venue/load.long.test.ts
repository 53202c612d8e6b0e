import { describe, expect, it } from 'vitest'
import type { Message } from '#shared/base/message'
import { englishOf } from '#shared/languages/coded'
import type { Connection, KeyValue } from '../../../cluster/etcd/model'
import { put } from '../../../cluster/etcd/txn'
import { keyspace, problemWith } from '../../../data/keyspace'
import { quietLog as log } from '../../../tools/testing/log'
import { soaking } from '../../../tools/testing/seed'
import { workerCluster } from '../../../tools/testing/worker-cluster'
import { passwordFits } from '../../users/passwords'
import { buildDemo } from './build'
import { demoIn } from './editions'
import { loadDemo } from './load'

const demoVenue = demoIn()
const now = Date.parse('2026-11-20T16:45:00.000Z')

async function everything(connection: Connection): Promise<KeyValue[]> {
  const all: KeyValue[] = []
  for await (const { kvs } of connection.pages('')) all.push(...kvs)
  return all
}

const sorted = (entries: readonly { key: string; value: string }[]) =>
  entries.map(({ key, value }) => `${key} ${value}`).sort()

const hashed = ['config:demo', ...demoVenue.users.map(({ username }) => keyspace.user.key(username))]
const withoutPeople = (kvs: readonly KeyValue[]) => sorted(kvs.filter(({ key }) => !hashed.includes(key)))

describe('loading the demo', () => {
  it('fills an empty cluster once, with readable values and users who can sign in', async () => {
    const connection = (await workerCluster()).connection()
    const sentences: string[] = []
    const options = {
      connection,
      now,
      seed: 1,
      log,
      onProgress: (step: Message) => sentences.push(englishOf(step)),
    }
    const loaded = await loadDemo(options)

    const kvs = await everything(connection)
    expect(loaded).toEqual({ outcome: 'loaded', users: 4, keys: kvs.length })
    expect(kvs.filter(({ key, value }) => problemWith(key, value))).toEqual([])
    expect(withoutPeople(kvs)).toEqual(sorted(await buildDemo({ seed: 1, now: new Date(now).toISOString() })))
    expect(sentences.at(-1)).toBe('Loading The Weighhouse: 100 %')

    for (const { username, role, password } of demoVenue.users) {
      const kv = kvs.find(({ key }) => key === keyspace.user.key(username))
      const user = kv && keyspace.user.read(kv)
      expect(user).toMatchObject({ role, state: 'active' })
      expect(await passwordFits(user?.passwordHash, password)).toBe(true)
    }

    const { revision } = await connection.range('a', 'b')
    expect(await loadDemo({ connection, now: now + 1, seed: 2, log })).toEqual({ outcome: 'already-loaded' })
    expect((await connection.range('a', 'b')).revision).toBe(revision)
  })

  it.each([
    ['somebody who may sign in', 'user:mira'],
    ['an event', 'event:e1'],
    ['settings of its own', 'config:selling'],
  ])('changes nothing in a cluster that has %s', async (_, key) => {
    const connection = (await workerCluster()).connection()
    await connection.txn({ compare: [], success: [put(key, '{"v":1}')] })
    expect(await loadDemo({ connection, now, seed: 1, log })).toEqual({ outcome: 'not-empty' })
    expect(await everything(connection)).toMatchObject([{ key, value: '{"v":1}', version: 1 }])
  })

  if (soaking)
    it('completes an interrupted load using its original start time, and allows no sign-in until then', async () => {
      const cluster = await workerCluster()
      const first = cluster.connection()
      let sentences = 0
      const cut = loadDemo({
        connection: first,
        now,
        seed: 1,
        log,
        onProgress() {
          sentences++
          if (sentences === 60) first.close()
        },
      })
      await expect(cut).rejects.toMatchObject({ name: 'ClusterFailure', reason: 'closed' })

      const connection = cluster.connection(first.namespace)
      expect((await connection.range('user:', 'user;')).count).toBe(0)
      const before = (await everything(connection)).length
      expect(before).toBeGreaterThan(7_000)

      expect(await loadDemo({ connection, now: now + 86_400_000, seed: 2, log })).toMatchObject({
        outcome: 'loaded',
      })
      const kvs = await everything(connection)
      expect(withoutPeople(kvs)).toEqual(
        sorted(await buildDemo({ seed: 1, now: new Date(now).toISOString() })),
      )
      expect(kvs.filter(({ key, version }) => version > 1 && key !== 'config:demo')).toEqual([])
    })

  if (soaking)
    it('creates a single demo when two terminals load it concurrently', async () => {
      const cluster = await workerCluster()
      const one = cluster.connection()
      const other = cluster.connection(one.namespace)
      const outcomes = await Promise.all([
        loadDemo({ connection: one, now, seed: 1, log }),
        loadDemo({ connection: other, now: now + 5_000, seed: 2, log }),
      ])
      expect(outcomes.map(({ outcome }) => outcome)).toEqual(['loaded', 'loaded'])
      const kvs = await everything(one)
      expect(kvs.filter(({ key, version }) => version > 1 && key !== 'config:demo')).toEqual([])
      expect(kvs.filter(({ key }) => key.startsWith('user:')).length).toBe(309)
    })
})
