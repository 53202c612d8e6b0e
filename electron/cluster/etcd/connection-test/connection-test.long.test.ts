import { once } from 'node:events'
import { createServer as createWebServer } from 'node:http'
import { type AddressInfo, createServer, type Server, type Socket } from 'node:net'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { promisedMs } from '../../../tools/testing/patience'
import {
  demandSignIn,
  type EtcdUsers,
  type SecuredNode,
  startSecuredNode,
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

/** Tests a single endpoint and returns its problem as `code: detail`. */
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

describe('connecting to a node', () => {
  it('fails on an unknown host name', async () => {
    // Depending on the environment, the lookup either fails or times out.
    expect(await problemAt('http://no-such-computer.invalid:2379')).toMatch(
      /^name-un.*: no-such-computer\.invalid$/,
    )
  })

  it('fails on a closed port', async () => {
    const { port, ...server } = await listening(createServer())
    await server[Symbol.asyncDispose]()
    expect(await problemAt(`http://127.0.0.1:${port}`)).toBe(`port-closed: ${port}`)
  })

  it('fails within three seconds if the nodes do not respond', async () => {
    await using silent = await listening(createServer())
    const begun = performance.now()
    const endpoints = ['http', 'https'].map(scheme => `${scheme}://127.0.0.1:${silent.port}`)
    const tests = await testConnection({ endpoints, namespace })
    expect(performance.now() - begun).toBeLessThan(promisedMs(3_000))
    expect(tests.map(({ problem }) => problem?.code)).toEqual(['silent', 'silent'])
  })

  it('fails if the endpoint is a web server', async () => {
    const web = createWebServer((_, response) => response.end('<h1>Welcome</h1>'))
    await using server = await listening(web)
    expect(await problemAt(`http://127.0.0.1:${server.port}`)).toBe('not-etcd: ')
  })

  it('succeeds for a node without certificates or users', async () => {
    const { endpoints } = await workerCluster()
    expect(await testConnection({ endpoints, namespace })).toEqual([
      { endpoint: endpoints[0], version: expect.stringMatching(/^3\./), belowFloor: false, clusterId },
    ])
    expect(await problemAt(endpoints[0] ?? '', { username: 'till', password: 'secret' })).toBe(
      'nobody-signs-in: ',
    )
    expect(await problemAt((endpoints[0] ?? '').replace('http', 'https'))).toBe('speaks-plain: ')
  })

  it('requires all endpoints to belong to the same cluster', async () => {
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

  it('are accepted by both sides', async () => {
    expect(await problemAt(node.endpoint, await asTill(authority))).toBe('none')
  })

  it('are reported if the till has none, or an invalid one', async () => {
    expect(await problemAt(node.endpoint, { authority: authority.certificate })).toBe('certificate-wanted: ')
    expect(await problemAt(node.endpoint, await asTill(stranger))).toBe(
      'own-certificate-refused: Somebody else',
    )
    const over = { from: inDays(-9), until: inDays(-2) }
    expect(await problemAt(node.endpoint, await asTill(authority, over))).toBe(
      `own-certificate-over: ${dateOf(over.until)}`,
    )
  })

  it('from a node are rejected if expired, not yet valid, for another address or from an unknown authority', async () => {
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

  it('are validated before they are sent', async () => {
    const [till, other] = [await asTill(authority), await asTill(authority)]
    expect(await problemAt(node.endpoint, { ...till, authority: 'nonsense' })).toBe('authority-unreadable: ')
    expect(await problemAt(node.endpoint, { ...till, certificate: till.key })).toBe(
      'own-certificate-unreadable: ',
    )
    expect(await problemAt(node.endpoint, { ...till, key: undefined })).toBe('own-key-unreadable: ')
    expect(await problemAt(node.endpoint, { ...till, key: other.key })).toBe('own-key-of-another: ')
  })

  it('are reported as required when the address uses plain HTTP', async () => {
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

  it('can sign in with their password, and the version is reported', async () => {
    const credentials = { username: 'till', password: 'secret' }
    const [test] = await testConnection({ endpoints: [node.endpoint], namespace, credentials })
    expect(test).toEqual({ endpoint: node.endpoint, clusterId, ...judge(test?.version ?? '', true) })
    expect(test).not.toHaveProperty('problem')
  })

  it('are required, and are rejected if the password is wrong', async () => {
    expect(await problemAt(node.endpoint)).toBe('user-wanted: ')
    expect(await problemAt(node.endpoint, { username: 'till', password: 'wrong' })).toBe('user-refused: till')
  })

  it('need a role with read and write permission', async () => {
    const guest = { username: 'guest', password: 'secret' }
    expect(await problemAt(node.endpoint, guest)).toBe('may-not-read: orpheum/')
    await users.permit('guest', namespace, 'Read')
    expect(await problemAt(node.endpoint, guest)).toBe('may-not-write: orpheum/')
  })
})
