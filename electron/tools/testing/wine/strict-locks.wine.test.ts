import { join } from 'node:path'
import { expect, it } from 'vitest'
import { patiently } from '../packages/user'
import { describeOnWindows } from '.'

describeOnWindows('the emulation of Windows file locks', windows => {
  it('refuses every read and copy of the byte that etcd has locked, and only while etcd runs', async () => {
    const anyPort = 'http://127.0.0.1:0'
    const urls = ['listen-peer', 'listen-client', 'advertise-client'].map(flag => `--${flag}-urls=${anyPort}`)
    const etcd = windows.start(['etcd.exe', '--data-dir=C:\\node', ...urls])
    await expect.poll(etcd.output, patiently).toContain('ready to serve client requests')
    const log = 'C:\\node\\member\\wal\\0000000000000000-0000000000000000.wal'
    const probe = await windows.script(join(import.meta.dirname, 'read-locked.ts'), log)
    async function outcomes(): Promise<Record<string, string>> {
      const { stdout, stderr } = await windows.run(probe)
      expect(stdout, stderr).not.toBe('')
      return JSON.parse(stdout)
    }

    for (const [way, outcome] of Object.entries(await outcomes()))
      expect.soft(outcome, way).toBe(way.endsWith('past the lock') ? 'read' : 'EBUSY')

    await etcd.kill()
    expect(new Set(Object.values(await outcomes()))).toEqual(new Set(['read']))
  })
})
