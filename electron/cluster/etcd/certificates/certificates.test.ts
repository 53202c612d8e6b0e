import { generateKeyPairSync, X509Certificate } from 'node:crypto'
import { once } from 'node:events'
import type { AddressInfo } from 'node:net'
import { connect, createServer } from 'node:tls'
import { expect, it } from 'vitest'
import { certifyTill, type KeyPair, makeAuthority, makeNodeCertificate, makeTillCertificate } from '.'

const until = new Date('2030-01-01T00:00:00Z')
const parsed = ({ certificate }: { certificate: string }) => new X509Certificate(certificate)

it('creates a certificate authority and certificates signed by it', async () => {
  const authority = await makeAuthority('Orpheum', { until })
  const other = await makeAuthority('Orpheum', { until })
  const till = await makeTillCertificate(authority, 'till', { until })
  expect(parsed(authority)).toMatchObject({ ca: true, subject: 'CN=Orpheum' })
  expect(parsed(till)).toMatchObject({ ca: false, subject: 'CN=till', issuer: 'CN=Orpheum' })
  expect(parsed(till).verify(parsed(authority).publicKey)).toBe(true)
  expect(parsed(till).verify(parsed(other).publicKey)).toBe(false)
})

it('signs a till’s certificate without seeing its private key', async () => {
  const authority = await makeAuthority('Orpheum', { until })
  const { publicKey, privateKey } = generateKeyPairSync('ec', { namedCurve: 'P-256' })
  const pem = publicKey.export({ type: 'spki', format: 'pem' }).toString()
  const till = new X509Certificate(await certifyTill(authority, pem, 'till', { until }))
  expect(till.checkPrivateKey(privateKey)).toBe(true)
  expect(till.verify(parsed(authority).publicKey)).toBe(true)
})

it('rejects a till’s certificate when it is presented as a server certificate', async () => {
  const authority = await makeAuthority('Orpheum', { until })
  const [till, node] = [
    await makeTillCertificate(authority, 'till', { until }),
    await makeNodeCertificate(authority, ['127.0.0.1'], { until }),
  ]
  const problemOf = async ({ certificate: cert, key }: KeyPair) => {
    const server = createServer({ cert, key }, socket => socket.end()).listen(0, '127.0.0.1')
    await once(server, 'listening')
    const { port } = server.address() as AddressInfo
    const options = {
      port,
      host: '127.0.0.1',
      ca: authority.certificate,
      checkServerIdentity: () => undefined,
    }
    const problem = await once(connect(options), 'secureConnect').then(
      () => undefined,
      (error: Error) => error.message,
    )
    server.close()
    return problem
  }
  expect(await problemOf(node)).toBeUndefined()
  expect(await problemOf(till)).toMatch(/purpose/)
})

it('lists every host name and address of a node', async () => {
  const authority = await makeAuthority('Orpheum', { until })
  const hosts = ['foyer.orpheum.example', '10.0.0.7', 'fe80::1:2', '::ffff:10.0.0.8'] as const
  const node = parsed(await makeNodeCertificate(authority, hosts, { until }))
  expect(node.checkHost('foyer.orpheum.example')).toBeDefined()
  expect(node.checkHost('office.orpheum.example')).toBeUndefined()
  for (const address of ['10.0.0.7', 'fe80::1:2', '::ffff:a00:8']) expect(node.checkIP(address)).toBe(address)
  expect(node.checkIP('10.0.0.9')).toBeUndefined()
})

it('is valid only within the given period', async () => {
  const from = new Date('2026-01-01T00:00:00Z')
  const { validFrom, validTo } = parsed(await makeAuthority('Orpheum', { from, until }))
  expect([Date.parse(validFrom), Date.parse(validTo)]).toEqual([from.getTime(), until.getTime()])
})

it.each([
  ['2030-01-10T00:00:00Z', '2049-12-31T23:59:59Z'],
  ['2030-01-10T00:00:00Z', '2050-01-01T00:00:00Z'],
  ['2051-03-04T05:06:07.890Z', '2071-03-04T05:06:07.890Z'],
])('is valid from %s until %s, in whole seconds', async (...moments) => {
  const [from, until] = [new Date(moments[0]), new Date(moments[1])]
  const { validFrom, validTo } = parsed(await makeAuthority('Orpheum', { from, until }))
  expect([Date.parse(validFrom), Date.parse(validTo)]).toEqual([
    from.setUTCMilliseconds(0),
    until.setUTCMilliseconds(0),
  ])
})
