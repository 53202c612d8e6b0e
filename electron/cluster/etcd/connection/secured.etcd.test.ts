import { setTimeout as pause } from 'node:timers/promises'
import { expect, it } from 'vitest'
import { quietLog as log } from '../../../tools/testing/log'
import { demandSignIn, root, startSecuredNode } from '../../../tools/testing/secured-node'
import type { Credentials } from '../access/model'
import { makeAuthority, makeNodeCertificate, makeTillCertificate } from '../certificates'
import type { Connection } from '../model'
import { put } from '../txn'
import { mirror } from '../watch'
import { connect } from '.'

const until = new Date('2035-01-01T00:00:00Z')
const namespace = 'orpheum/'
const write = (connection: Connection, key: string) =>
  connection.txn({ compare: [], success: [put(key, '1')] })

/** Watches all keys, as a till does, and lets a test wait for a key. */
function follow(connection: Connection) {
  const seen = new Set<string>()
  let look = () => {}
  const see = (key: string) => {
    seen.add(key)
    look()
  }
  const { close } = mirror({
    connection,
    prefix: '',
    log,
    onState: () => {},
    onSnapshot: () => ({ take: kvs => kvs.forEach(({ key }) => void see(key)), done: () => {} }),
    onChanges: (_, changes) => changes.forEach(({ key }) => void see(key)),
  })
  const saw = (key: string) =>
    new Promise<void>(resolve => {
      look = () => seen.has(key) && resolve()
      look()
    })
  return { close, saw }
}

it('presents its certificate and authenticates as the user named in it', async () => {
  const authority = await makeAuthority('Orpheum', { until })
  const certificate = await makeNodeCertificate(authority, ['127.0.0.1'], { until })
  const till = await makeTillCertificate(authority, 'till', { until })
  await using node = await startSecuredNode({ certificate, clientAuthority: authority.certificate })
  const credentials = { authority: authority.certificate, ...till }
  const connection = connect({ endpoints: [node.endpoint], namespace, credentials, seed: 'T01', log })
  expect(await write(connection, 'event:1')).toMatchObject({ succeeded: true })
  connection.close()
})

it('checks the certificate against the node’s IP address, even when signing in', async () => {
  const authority = await makeAuthority('Orpheum', { until })
  const certificateFor = (...names: [string, ...string[]]) => makeNodeCertificate(authority, names, { until })
  await using node = await startSecuredNode({ certificate: await certificateFor('127.0.0.1') })
  await using _users = await demandSignIn(node, {}, authority.certificate)
  const writeAnew = () => {
    const credentials = { authority: authority.certificate, ...root }
    const connection = connect({ endpoints: [node.endpoint], namespace, credentials, seed: 'T01', log })
    return write(connection, 'event:1').finally(() => connection.close())
  }
  expect(await writeAnew()).toMatchObject({ succeeded: true })
  // If Node is given neither a name nor an address, it checks the certificate against `localhost`.
  await node.show(await certificateFor('127.0.0.2', 'localhost'))
  await expect(writeAnew()).rejects.toThrow(/127\.0\.0\.1 is not in the cert's list/)
})

it('lets only root take a snapshot of a cluster that has users', async () => {
  await using node = await startSecuredNode()
  await using _users = await demandSignIn(node, { till: 'secret' })
  const size = async (credentials: Credentials) => {
    const connection = connect({ endpoints: [node.endpoint], namespace, credentials, seed: 'T01', log })
    let bytes = 0
    try {
      for await (const part of connection.snapshot()) bytes += part.bytes.length
    } finally {
      connection.close()
    }
    return bytes
  }
  expect(await size(root)).toBeGreaterThan(10_000)
  await expect(size({ username: 'till', password: 'secret' })).rejects.toMatchObject({
    kind: 'refused',
    reason: 'permission-denied',
  })
})

it.concurrent.each(['kept', 'signed'] as const)(
  'keeps working when %s tokens expire and when permissions change',
  async kind => {
    // A signed token expires on a whole second, so a one-second token may expire before its first use.
    await using node = await startSecuredNode({ tokens: { kind, ttlSeconds: kind === 'signed' ? 3 : 1 } })
    await using users = await demandSignIn(node, { till: 'secret' })
    await users.permit('till', namespace)
    const credentials = { username: 'till', password: 'secret' }
    const connection = connect({ endpoints: [node.endpoint], namespace, credentials, seed: 'T01', log })
    const { saw, close } = follow(connection)
    // This connection's first call with the old token will be a lease renewal.
    const idle = connect({ endpoints: [node.endpoint], namespace, credentials, seed: 'T02', log })
    const leaseId = await idle.leases.grant(30)
    await write(connection, 'event:1')
    await saw('event:1')
    // Real time must pass here: an unused token expires after a few seconds.
    await pause(4_000)
    await write(connection, 'event:2')
    await saw('event:2')
    expect(await idle.leases.renew(leaseId)).toBe(30)
    idle.close()

    await users.forbid('till', namespace)
    await expect(write(connection, 'event:3')).rejects.toMatchObject({
      kind: 'refused',
      reason: 'permission-denied',
    })
    await users.permit('till', namespace)
    await write(connection, 'event:4')
    expect(await connection.get('event:4')).toMatchObject({ value: '1' })
    await saw('event:4')
    expect((await connection.members())[0]).toMatchObject({ answers: true, mayMaintain: false })
    close()
    connection.close()
  },
)
