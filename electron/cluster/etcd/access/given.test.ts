import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { makeAuthority, makeTillCertificate } from '../certificates'
import { givenAccess } from './given'
import { AccessFailure } from './model'

const until = new Date('2030-01-01T00:00:00Z')
const folder = mkdtempSync(join(tmpdir(), 'access-'))
const file = (name: string) => join(folder, name)
afterAll(() => rmSync(folder, { recursive: true }))

beforeAll(async () => {
  const authority = await makeAuthority('Orpheum', { until })
  const till = await makeTillCertificate(authority, 'till', { until })
  const other = await makeTillCertificate(authority, 'other', { until })
  writeFileSync(file('ca.pem'), authority.certificate)
  writeFileSync(file('till.pem'), till.certificate)
  writeFileSync(file('till.key'), till.key)
  writeFileSync(file('other.key'), other.key)
  writeFileSync(file('password'), 'from a file\n')
  writeFileSync(
    file('locked.key'),
    '-----BEGIN ENCRYPTED PRIVATE KEY-----\nMII=\n-----END ENCRYPTED PRIVATE KEY-----\n',
  )
})

describe('the cluster connection', () => {
  it('is unset by default', () => {
    expect(givenAccess({}, {})).toEqual({ endpoints: [] })
  })

  it('comes from flags, falling back to the environment', () => {
    const environment = {
      TICKETCD_ENDPOINTS: 'https://other:2379',
      TICKETCD_CACERT: file('ca.pem'),
      TICKETCD_USER: 'till',
      TICKETCD_PASSWORD: 'secret',
      TICKETCD_NAMESPACE: 'orpheum/',
    }
    const flags = {
      endpoints: 'https://10.0.0.1:2379, https://[::1]:2379',
      cert: file('till.pem'),
      key: file('till.key'),
    }
    expect(givenAccess(flags, environment)).toEqual({
      endpoints: ['https://10.0.0.1:2379', 'https://[::1]:2379'],
      namespace: 'orpheum/',
      credentials: {
        authority: expect.stringContaining('BEGIN CERTIFICATE'),
        certificate: expect.stringContaining('BEGIN CERTIFICATE'),
        key: expect.stringContaining('PRIVATE KEY'),
        username: 'till',
        password: 'secret',
      },
    })
    const password = givenAccess({ user: 'till', 'password-file': file('password') }, environment)
    expect(password.credentials).toMatchObject({ password: 'from a file' })
  })

  it.each([
    [{ endpoints: '' }, '--endpoints takes URLs such as http://10.0.0.1:2379, not "".'],
    [{ endpoints: 'http://a:2379,' }, '--endpoints takes URLs such as http://10.0.0.1:2379, not "".'],
    [{ endpoints: '10.0.0.1:2379' }, /not "10\.0\.0\.1:2379"\.$/],
    [{ endpoints: 'http://10.0.0.1' }, /not "http:\/\/10\.0\.0\.1"\.$/],
    [{ endpoints: 'http://10.0.0.1:2379/v3' }, /not "http:\/\/10\.0\.0\.1:2379\/v3"\.$/],
    [{ cacert: file('none.pem') }, `--cacert: the file ${file('none.pem')} does not exist.`],
    [{ cacert: folder }, /^--cacert: the file .* cannot be read: EISDIR/],
    [{ cacert: file('password') }, /^--cacert: .*password is not a certificate in PEM form/],
    [{ cert: file('till.pem') }, '--cert needs --key with the matching key.'],
    [{ key: file('till.key') }, '--key needs --cert with the matching certificate.'],
    [{ cert: file('till.pem'), key: file('till.pem') }, /^--key: .* is not a private key in PEM form/],
    [{ cert: file('till.pem'), key: file('other.key') }, /^--key: .* does not belong to this certificate\.$/],
    [{ cert: file('till.pem'), key: file('locked.key') }, /^--key: .* is protected by a passphrase/],
    [{ user: 'till' }, '--user needs a password, in TICKETCD_PASSWORD or by --password-file.'],
  ])('rejects %j with a readable message', (flags, sentence) => {
    const ask = () => givenAccess(flags, {})
    expect(ask).toThrow(AccessFailure)
    expect(ask).toThrow(sentence)
  })

  it('accepts an endpoint on its scheme’s default port', () => {
    expect(givenAccess({ endpoints: 'https://etcd.example:443' }, {}).endpoints).toEqual([
      'https://etcd.example:443',
    ])
  })

  it('names the environment variable that has an invalid value', () => {
    expect(() => givenAccess({}, { TICKETCD_CACERT: file('none.pem') })).toThrow(/^TICKETCD_CACERT: the file/)
  })
})
