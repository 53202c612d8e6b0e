import { execFileSync } from 'node:child_process'
import { mkdtemp, rm, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { describe, expect, it, onTestFinished } from 'vitest'
import { newId } from '#shared/base/ids'
import { startApp } from '../tools/testing/app'
import { sellFor } from '../tools/testing/drawer-venue'
import { admin } from '../tools/testing/printing-till'
import { openSmallVenue } from '../tools/testing/venue'
import { workerCluster } from '../tools/testing/worker-cluster'
import { tryDisk } from './own-disk'

async function mounted(options: string): Promise<string> {
  const folder = await mkdtemp(join(tmpdir(), 'box-office-disk-'))
  execFileSync('mount', ['-t', 'tmpfs', '-o', options, 'tmpfs', folder])
  onTestFinished(async () => {
    execFileSync('umount', ['--lazy', folder])
    await rm(folder, { recursive: true })
  })
  return folder
}

describe.skipIf(process.platform !== 'linux' || process.getuid?.() !== 0)(
  'a disk mounted by root on Linux',
  () => {
    it('stops the till while it is full, and is reported as the reason', async () => {
      const cluster = await workerCluster()
      const namespace = cluster.freshNamespace()
      await openSmallVenue(cluster.connection(namespace), 50)
      const dataDir = await mounted('size=8m')
      await using till = await startApp(cluster, { namespace, dataDir })
      const page = till.page()
      await page.session.setUp({ ...admin, operationId: newId() })
      const untilPhase = async (phase: string) => {
        for await (const { value } of await page.system.status({})) if (value.phase === phase) return
      }

      const filler = join(dataDir, 'filler')
      await expect(writeFile(filler, Buffer.alloc(9e6))).rejects.toMatchObject({ code: 'ENOSPC' })
      await untilPhase('disk-full')
      await expect(sellFor(page, 'card')).rejects.toMatchObject({ code: 'DISK_FAILED' })
      const { findings } = await page.readiness.look({})
      expect(findings.filter(({ is }) => is === 'not-ready')).toEqual([
        { about: 'selling', is: 'not-ready', state: 'disk-full' },
        { about: 'disk', is: 'not-ready', state: 'disk-full' },
      ])

      await rm(filler)
      await untilPhase('selling')
      await sellFor(page, 'card')
    }, 120_000)

    it('is not reported as full when it is read-only', async () => {
      expect(await tryDisk(await mounted('ro'))).toBe('disk-failed')
    })
  },
)
