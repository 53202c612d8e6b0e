import { Etcd3 } from 'etcd3'
import { afterAll, beforeAll, expect, it, onTestFinished, vi } from 'vitest'
import { quietLog as log } from '../../../tools/testing/log'
import { demandSignIn, root, type SecuredNode, startSecuredNode } from '../../../tools/testing/secured-node'
import type { Credentials } from '../access/model'
import { Host } from './host'
import { statusOf } from './members'

type EtcdStatus = Awaited<ReturnType<Etcd3['maintenance']['status']>>

const till = { username: 'till', password: 'secret' }
const patienceMs = 10_000
let node: SecuredNode
/** The status that the node returns to `root` when its store is full. */
let told: EtcdStatus

beforeAll(async () => {
  node = await startSecuredNode()
  await using _users = await demandSignIn(node, { till: till.password })
  const client = new Etcd3({ hosts: node.endpoint, auth: root })
  const { header } = await client.maintenance.status()
  for (const memberID of [header.member_id, '7'])
    await client.maintenance.alarm({ action: 'Activate', alarm: 'Nospace', memberID })
  told = await client.maintenance.status()
  client.close()
})
afterAll(() => node[Symbol.asyncDispose]())

/** @param status a newer etcd's status response, returned instead of the node's own; all other calls reach the node */
function hostAs(credentials: Credentials, status?: EtcdStatus): Host {
  const host = new Host({ endpoint: node.endpoint, credentials, log, probe: async () => {}, onUsable() {} })
  if (status) vi.spyOn(host.calls.maintenance, 'status').mockResolvedValue(status)
  onTestFinished(() => host.close())
  return host
}

it('allows root to run maintenance, checking once a minute without making the node hash its keys', async () => {
  const host = hostAs(root)
  const asked = vi.spyOn(host.calls, 'hashKeysAt')
  expect(await statusOf(host, patienceMs)).toMatchObject({ mayMaintain: true, hasUsers: true })
  expect(await statusOf(host, patienceMs)).toMatchObject({ mayMaintain: true, alarms: ['NOSPACE'] })
  expect(asked).toHaveBeenCalledOnce()
  await expect(asked.mock.results[0]?.value).rejects.toThrow('future revision')
})

it('denies maintenance to other users, although etcd returns its status to every user since 3.5.32 and 3.6.12', async () => {
  const status = await statusOf(hostAs(till, { ...told, version: '3.6.14' }), patienceMs)
  expect(status).toMatchObject({ version: '3.6.14', leader: true, mayMaintain: false })
})

it('reports a full store even if only another member raised the alarm, because it blocks all members', async () => {
  const errors = ['memberID:7 alarm:NOSPACE', 'memberID:7 alarm:CORRUPT']
  expect(await statusOf(hostAs(root, { ...told, errors }), patienceMs)).toMatchObject({ alarms: ['NOSPACE'] })
})

it('reads a node’s own alarms when etcd 3.7 separates their fields with two spaces', async () => {
  const errors = told.errors.map(text => text.trim().replace(' ', '  '))
  expect(errors).toContain('memberID:7  alarm:NOSPACE')
  const status = await statusOf(hostAs(root, { ...told, version: '3.7.1', errors }), patienceMs)
  expect(status).toMatchObject({ alarms: ['NOSPACE'] })
})
