import { once } from 'node:events'
import { createServer as createWebServer } from 'node:http'
import { type AddressInfo, createServer, type Server, type Socket } from 'node:net'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { promisedMs } from '../../../tools/testing/patience'
import {
  demandSignIn,
  type SecuredNode,
  startSecuredNode,
  type EtcdUsers,
} from '../../../tools/testing/secured-node'
import { workerCluster } from '../../../tools/testing/worker-cluster'
import type { Credentials } from '../access/model'
import { type KeyPair, makeAuthority, makeNodeCertificate, makeTillCertificate } from '../certificates'
import { testConnection } from '.'
import { judge } from './version'

const day = 24 * 3_600_000
const inDays = (days: number) => new Date(Date.now() + days * day)
const dateOf = (date: Date) => date.toISOString().slice(0, 10)
const until = inDays(30)
const namespace = 'orpheum/'
const clusterId = expect.any(String) as string

let authority: KeyPair
let stranger: KeyPair
beforeAll(async () => {
  authority = await makeAuthority('Orpheum', { until })
  stranger = await makeAuthority('Somebody else', { until })
})

/** What is wrong with the only endpoint, as `code: detail`. */
async function problemAt(endpoint: string, credentials: Credentials = {}): Promise<string> {
  const [test] = await testConnection({ endpoints: [endpoint], namespace, credentials })
  return test?.problem ? `${test.problem.code}: ${test.problem.detail}` : 'none'
}

async function listening(server: Server) {
  server.listen(0, '127.0.0.1')
  await once(server, 'listening')
  const { port } = server.address() as AddressInfo
  const sockets = new Set<Socket>()
  server.on('connection', socket => void sockets.add(socket.on('error', () => {})))
  return {
    port,
    async [Symbol.asyncDispose]() {
      for (const socket of sockets) socket.destroy()
      await once(server.close(), 'close')
    },
  }
}

describe('the way to a node', () => {
  it('ends at a name that nobody knows', async () => {
    // Whether a name is unknown or the name service silent depends on where this runs.
    expect(await problemAt('http://no-such-computer.invalid:2379')).toMatch(
      /^name-un.*: no-such-computer\.invalid$/,
    )
  })

  it('ends at a port where nobody listens', async () => {
    const { port, ...server } = await listening(createServer())
    await server[Symbol.asyncDispose]()
    expect(await problemAt(`http://127.0.0.1:${port}`)).toBe(`port-closed: ${port}`)
  })

  it('ends within three seconds at nodes that say nothing', async () => {
    await using silent = await listening(createServer())
    const begun = performance.now()
    const endpoints = ['http', 'https'].map(scheme => `${scheme}://127.0.0.1:${silent.port}`)
    const tests = await testConnection({ endpoints, namespace })
    expect(performance.now() - begun).toBeLessThan(promisedMs(3_000))
    expect(tests.map(({ problem }) => problem?.code)).toEqual(['silent', 'silent'])
  })

  it('ends at a web server', async () => {
    const web = createWebServer((_, response) => response.end('<h1>Welcome</h1>'))
    await using server = await listening(web)
    expect(await problemAt(`http://127.0.0.1:${server.port}`)).toBe('not-etcd: ')
  })

  it('leads to a node without certificates and users', async () => {
    const { endpoints } = await workerCluster()
    expect(await testConnection({ endpoints, namespace })).toEqual([
      { endpoint: endpoints[0], version: expect.stringMatching(/^3\./), belowFloor: false, clusterId },
    ])
    expect(await problemAt(endpoints[0] ?? '', { username: 'till', password: 'secret' })).toBe(
      'nobody-signs-in: ',
    )
    expect(await problemAt((endpoints[0] ?? '').replace('http', 'https'))).toBe('speaks-plain: ')
  })

  it('leads to one cluster, not to two', async () => {
    const { endpoints } = await workerCluster()
    await using other = await startSecuredNode()
    const tests = await testConnection({ endpoints: [...endpoints, other.endpoint], namespace })
    expect(tests.map(({ problem }) => problem?.code)).toEqual([undefined, 'other-cluster'])
  })
})

describe('certificates', () => {
  let node: SecuredNode
  beforeAll(async () => {
    const certificate = await makeNodeCertificate(authority, ['127.0.0.1'], { until })
    node = await startSecuredNode({ certificate, clientAuthority: authority.certificate })
  })
  afterAll(() => node[Symbol.asyncDispose]())

  const asTill = async (by: KeyPair, validity = { until }) => ({
    authority: authority.certificate,
    ...(await makeTillCertificate(by, 'till', validity)),
  })

  it('are taken on both sides', async () => {
    expect(await problemAt(node.endpoint, await asTill(authority))).toBe('none')
  })

  it('are asked of a till that has none, or none that counts', async () => {
    expect(await problemAt(node.endpoint, { authority: authority.certificate })).toBe('certificate-wanted: ')
    expect(await problemAt(node.endpoint, await asTill(stranger))).toBe(
      'own-certificate-refused: Somebody else',
    )
    const over = { from: inDays(-9), until: inDays(-2) }
    expect(await problemAt(node.endpoint, await asTill(authority, over))).toBe(
      `own-certificate-over: ${dateOf(over.until)}`,
    )
  })

  it('are not taken from a node when they are over, early, for another address, or by a stranger', async () => {
    const till = await asTill(authority)
    const shown = async (by: KeyPair, host: string, validity: { from?: Date; until: Date }) => {
      await node.show(await makeNodeCertificate(by, [host, '10.0.0.9'], validity))
      return problemAt(node.endpoint, till)
    }
    const over = { from: inDays(-9), until: inDays(-2) }
    expect(await shown(authority, '127.0.0.1', over)).toBe(`certificate-over: ${dateOf(over.until)}`)
    const early = { from: inDays(2), until }
    expect(await shown(authority, '127.0.0.1', early)).toBe(`certificate-early: ${dateOf(early.from)}`)
    expect(await shown(authority, 'foyer.example', { until })).toBe('other-name: foyer.example, 10.0.0.9')
    expect(await shown(stranger, '127.0.0.1', { until })).toBe('authority-unknown: Somebody else')
    expect(await shown(authority, '127.0.0.1', { until })).toBe('none')
  })

  it('are looked at before they are shown to anybody', async () => {
    const [till, other] = [await asTill(authority), await asTill(authority)]
    expect(await problemAt(node.endpoint, { ...till, authority: 'nonsense' })).toBe('authority-unreadable: ')
    expect(await problemAt(node.endpoint, { ...till, certificate: till.key })).toBe(
      'own-certificate-unreadable: ',
    )
    expect(await problemAt(node.endpoint, { ...till, key: undefined })).toBe('own-key-unreadable: ')
    expect(await problemAt(node.endpoint, { ...till, key: other.key })).toBe('own-key-of-another: ')
  })

  it('are spoken of when the address forgets them', async () => {
    expect(await problemAt(node.endpoint.replace('https', 'http'))).toBe('speaks-tls: ')
  })
})

describe('users', () => {
  let node: SecuredNode
  let users: EtcdUsers
  beforeAll(async () => {
    node = await startSecuredNode()
    users = await demandSignIn(node, { till: 'secret', guest: 'secret' })
    await users.permit('till', namespace)
  })
  afterAll(async () => {
    await users[Symbol.asyncDispose]()
    await node[Symbol.asyncDispose]()
  })

  it('are let in with their password, and say nothing of the version to nobody', async () => {
    const credentials = { username: 'till', password: 'secret' }
    const [test] = await testConnection({ endpoints: [node.endpoint], namespace, credentials })
    expect(test).toEqual({ endpoint: node.endpoint, clusterId, ...judge(test?.version ?? '', true) })
    expect(test).not.toHaveProperty('problem')
  })

  it('are asked for, and not let in with another password', async () => {
    expect(await problemAt(node.endpoint)).toBe('user-wanted: ')
    expect(await problemAt(node.endpoint, { username: 'till', password: 'wrong' })).toBe('user-refused: till')
  })

  it('need a role that may read and write', async () => {
    const guest = { username: 'guest', password: 'secret' }
    expect(await problemAt(node.endpoint, guest)).toBe('may-not-read: orpheum/')
    await users.permit('guest', namespace, 'Read')
    expect(await problemAt(node.endpoint, guest)).toBe('may-not-write: orpheum/')
  })
})
