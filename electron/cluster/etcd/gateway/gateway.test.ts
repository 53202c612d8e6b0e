import { once } from 'node:events'
import { request } from 'node:https'
import { connect, type Socket } from 'node:net'
import { connect as connectSecurely } from 'node:tls'
import { afterEach, beforeEach, expect, it } from 'vitest'
import { type KeyPair, makeAuthority, makeNodeCertificate, makeTillCertificate } from '../certificates'
import { drawPorts } from '../local'
import { type Gateway, openGateway } from '.'
import { strangersOfOneAddress } from './connections'

const host = '127.0.0.1'
const until = new Date(Date.now() + 3_600_000)
const sockets = new Set<Socket>()

let authority: KeyPair
let port: number
let gateway: Gateway
beforeEach(async () => {
  authority = await makeAuthority('Orpheum', { until })
  const [first = 0] = await drawPorts(1)
  port = first
  gateway = await openGateway({
    address: host,
    ports: [port],
    certificate: await makeNodeCertificate(authority, [host], { until }),
    authority: authority.certificate,
    nodes: () => ['http://127.0.0.1:1'],
    mayEnter: () => false,
    onEnter() {},
    inviterAnswer: async () => undefined,
  })
})
afterEach(async () => {
  for (const socket of sockets) socket.destroy()
  sockets.clear()
  await gateway.close()
})

/** The HTTP status that a client gets when it presents a certificate from this authority. */
async function answerTo(voucher: KeyPair, localAddress = host): Promise<number | undefined> {
  const { certificate: cert, key } = await makeTillCertificate(voucher, 'till', { until })
  const asked = request({
    host,
    port,
    localAddress,
    cert,
    key,
    ca: authority.certificate,
    agent: false,
  }).end()
  const [response] = await once(asked, 'response')
  return response.resume().statusCode
}

const silent = async () => {
  const socket = connect({ host, port }).on('error', () => {})
  sockets.add(socket)
  await once(socket, 'connect')
  return socket
}

it('does not respond to a client with a certificate from another authority', async () => {
  expect(await answerTo(authority)).toBe(403)
  await expect(answerTo(await makeAuthority('Orpheum', { until }))).rejects.toThrow()
})

it('does not let unauthenticated connections lock tills out', async () => {
  for (let at = 0; at < strangersOfOneAddress; at++) await silent()
  const oneMore = await silent()
  await once(oneMore.resume(), 'close')
  expect(await answerTo(authority, '127.0.0.2')).toBe(403)
})

it('admits any number of tills from one address', async () => {
  const { certificate: cert, key } = await makeTillCertificate(authority, 'till', { until })
  for (let at = 0; at <= strangersOfOneAddress; at++) {
    const till = connectSecurely({
      host,
      port,
      cert,
      key,
      ca: authority.certificate,
      ALPNProtocols: ['http/1.1'],
    })
    sockets.add(till)
    await once(till, 'secureConnect')
  }
  expect(await answerTo(authority)).toBe(403)
})
