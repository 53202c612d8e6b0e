import { mkdtemp, readFile, rm, stat, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterEach, beforeEach, expect, it } from 'vitest'
import { AccessFailure } from '../etcd/access/model'
import { accessInUse, readAccess, removeAccess, writeAccess } from './access-record'
import { fileSecrets, type SecretStore } from './secrets'

let dataDir: string
beforeEach(async () => {
  dataDir = await mkdtemp(join(tmpdir(), 'access-'))
})
afterEach(() => rm(dataDir, { recursive: true }))

const nothing = { endpoints: [] }
const access = {
  endpoints: ['https://foyer:2379'],
  namespace: 'orpheum/',
  credentials: { authority: 'A', certificate: 'C', key: 'the key', username: 'till', password: 'secret' },
}
/** A fake keyring that just encodes and decodes its strings. */
const keyring: SecretStore = {
  keptBy: async () => 'system',
  seal: async text => Buffer.from(text).toString('base64'),
  open: async sealed => Buffer.from(sealed, 'base64').toString(),
}

it.each([
  ['a file', fileSecrets],
  ['a keyring', keyring],
])('remembers a cluster, with the secrets kept by %s', async (_, secrets) => {
  expect(await accessInUse(dataDir, nothing, secrets)).toEqual({ endpoints: [], folder: '' })
  await writeAccess(dataDir, access, 'clusters/1', secrets)
  expect(await accessInUse(dataDir, nothing, secrets)).toEqual({ ...access, folder: 'clusters/1' })
  await removeAccess(dataDir)
  expect(await accessInUse(dataDir, nothing, secrets)).toEqual({ endpoints: [], folder: '' })
})

it('makes the file private to its owner, and the secrets unreadable without the keyring', async () => {
  await writeAccess(dataDir, access, '', keyring)
  const path = join(dataDir, 'access.json')
  if (process.platform !== 'win32') expect((await stat(path)).mode & 0o777).toBe(0o600)
  expect(await readFile(path, 'utf8')).not.toMatch(/secret"|the key/)
  await expect(accessInUse(dataDir, nothing)).rejects.toThrow(AccessFailure)
  await expect(accessInUse(dataDir, nothing)).rejects.toThrow(/can only be read by the desktop application/)
})

it('lets commands use an invited till’s key, even one that 0.10.0 stored in the keyring', async () => {
  const hosts = ['10.0.0.1']
  await writeAccess(dataDir, { ...access, hosts }, '', keyring)
  expect(await accessInUse(dataDir, nothing)).toMatchObject(access)

  await writeAccess(dataDir, access, '', keyring)
  await writeFile(join(dataDir, 'access.json'), JSON.stringify({ ...(await readAccess(dataDir)), hosts }))
  await expect(accessInUse(dataDir, nothing)).rejects.toThrow(/start the application once, then try again/)
  await accessInUse(dataDir, nothing, keyring)
  expect(await accessInUse(dataDir, nothing)).toMatchObject({ ...access, hosts })
})

it('treats an address given at start-up as another route to the same cluster', async () => {
  await writeAccess(dataDir, access, 'clusters/1', keyring)
  const given = { endpoints: ['https://10.0.0.1:2379'] }
  expect(await accessInUse(dataDir, given)).toEqual({ ...given, folder: 'clusters/1' })
})

it('explains what to do about an invalid file', async () => {
  await writeFile(join(dataDir, 'access.json'), '{')
  await expect(readAccess(dataDir)).rejects.toThrow(
    /Restore it, or delete it to use this computer’s own cluster\.$/,
  )
})
