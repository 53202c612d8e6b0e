import { once } from 'node:events'
import { mkdtemp, rm, stat, writeFile } from 'node:fs/promises'
import { createServer } from 'node:net'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterEach, beforeEach, expect, it } from 'vitest'
import { quietLog } from '../../tools/testing/log'
import type { BrowserHost } from '.'
import { startAtOwnAddress } from './own-address'

let dataDir: string
const hosts: BrowserHost[] = []
beforeEach(async () => {
  dataDir = await mkdtemp(join(tmpdir(), 'box-office-address-'))
})
afterEach(async () => {
  for (const host of hosts.splice(0)) await host.close()
  await rm(dataDir, { recursive: true })
})

const start = async (port = 0) => {
  const options = { files: new Map(), servePage: () => {}, log: quietLog }
  const host = await startAtOwnAddress(dataDir, port, options)
  hosts.push(host)
  return new URL(host.address)
}
const startAgain = async (port?: number) => {
  await hosts.pop()?.close()
  return start(port)
}
const tokenOf = (address: URL) => address.searchParams.get('token')
const file = () => join(dataDir, 'browser-host.json')

it('stays the same across restarts, and is readable only by the folder’s owner', async () => {
  const first = await start()
  expect((await startAgain()).href).toBe(first.href)
  expect((await startAgain(Number(first.port))).href).toBe(first.href)
  if (process.platform !== 'win32') expect((await stat(file())).mode & 0o077).toBe(0)
})

it('changes, along with the token, if another program has taken the port', async () => {
  const first = await start()
  await hosts.pop()?.close()
  const other = createServer().listen(Number(first.port), '127.0.0.1')
  await once(other, 'listening')
  const second = await start()
  expect(second.port).not.toBe(first.port)
  expect(tokenOf(second)).not.toBe(tokenOf(first))
  await expect(startAgain(Number(first.port))).rejects.toThrow('is in use by another program')
  other.close()
  expect((await start()).href).toBe(second.href)
})

it('keeps the port from release 0.1.0, which stored no token', async () => {
  const { port } = await start()
  await hosts.pop()?.close()
  await writeFile(file(), JSON.stringify({ v: 1, port: Number(port) }))
  const address = await start()
  expect(address.port).toBe(port)
  expect(tokenOf(address)).toHaveLength(43)
  expect((await startAgain()).href).toBe(address.href)
})

it('is regenerated if the file cannot be read', async () => {
  await writeFile(file(), '{"v":1,')
  expect(tokenOf(await start())).toHaveLength(43)
})
