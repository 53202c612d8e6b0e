import { createHash } from 'node:crypto'
import { once } from 'node:events'
import { mkdtemp, readdir, rm } from 'node:fs/promises'
import { createServer } from 'node:http'
import type { AddressInfo } from 'node:net'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { zipSync } from 'fflate'
import { expect, it, onTestFinished } from 'vitest'
import { addOfficialEtcd } from './official-etcd'

it('packages the etcd binaries only from the archive with the pinned checksum', async () => {
  const names = ['etcd.exe', 'etcdutl.exe', 'etcdctl.exe', 'README.md']
  const archive = zipSync(Object.fromEntries(names.map(name => [`etcd-v3/${name}`, Buffer.from(name)])))
  const server = createServer((_, answer) => answer.end(archive)).listen(0, '127.0.0.1')
  await once(server, 'listening')
  const folder = await mkdtemp(join(tmpdir(), 'box-office-etcd-'))
  onTestFinished(() => rm(folder, { recursive: true }).finally(() => server.close()))
  const mirror = `http://127.0.0.1:${(server.address() as AddressInfo).port}`
  const add = (sha256: string) =>
    addOfficialEtcd(folder, { version: '3', fileName: 'etcd.zip', sha256 }, mirror)

  await expect(add('another')).rejects.toThrow(/checksum .* instead of another/)
  expect(await readdir(folder)).toEqual([])
  await add(createHash('sha256').update(archive).digest('hex'))
  expect(await readdir(folder)).toEqual(['etcd.exe', 'etcdutl.exe'])
})
