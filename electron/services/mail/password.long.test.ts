import { mkdtemp, readdir, readFile, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { basename, join } from 'node:path'
import { expect, it, onTestFinished } from 'vitest'
import { newId } from '#shared/base/ids'
import { checkBackup } from '../../checks/audit/check-backup'
import { defaultCacheDir } from '../../cluster/data-folder'
import { saveSnapshot } from '../../cluster/etcd/backup/snapshot-file'
import { obtainEtcd } from '../../cluster/etcd/local'
import { put } from '../../cluster/etcd/txn'
import { keyspace } from '../../data/keyspace'
import { startApp } from '../../tools/testing/app'
import { quietLog as log } from '../../tools/testing/log'
import { startProvider } from '../../tools/testing/mail-server/provider'
import { admin } from '../../tools/testing/printing-till'
import { openSmallVenue } from '../../tools/testing/venue'
import { workerCluster } from '../../tools/testing/worker-cluster'

it('keeps the mail password in one file after a data format upgrade, and out of journals, logs and new backups', async () => {
  const folder = await mkdtemp(join(tmpdir(), 'box-office-mail-password-'))
  onTestFinished(() => rm(folder, { recursive: true, force: true }))
  const cluster = await workerCluster()
  const namespace = cluster.freshNamespace()
  const keys = cluster.connection(namespace)
  await openSmallVenue(keys)
  const { terminal } = keyspace
  const older = { terminalId: 'T01', name: 'Older', enrolledAt: new Date().toISOString(), folder: 'gone' }
  await keys.txn({ compare: [], success: [put(terminal.key('T01'), terminal.encode(older))] })
  using provider = await startProvider()
  await using till = await startApp(cluster, { namespace, dataDir: folder })
  const page = till.page()
  await page.session.setUp({ ...admin, operationId: newId() })
  const password = newId()
  const save = () => page.mail.setServer({ operationId: newId(), server: provider.settings, password })
  async function filesWith(text: string): Promise<string[]> {
    const paths = await readdir(folder, { recursive: true })
    const contents = await Promise.all(
      paths.map(path => readFile(join(folder, path), 'latin1').catch(() => '')),
    )
    return paths.filter((_, n) => contents[n]?.includes(text)).map(path => basename(path))
  }

  await save()
  await page.settings.raiseFormatVersion({})
  await expect.poll(() => page.mail.server({})).toMatchObject({ passwordAt: { length: 1 } })
  const isJournal = expect.stringContaining('.till.ndjson')
  await expect.poll(() => save().then(() => filesWith('mail-server-set'))).toContainEqual(isJournal)
  await till.app.close()

  const path = join(folder, 'backup.db')
  await saveSnapshot(keys, path)
  expect(await filesWith(password)).toContain('backup.db')
  const binary = await obtainEtcd({ cacheDir: defaultCacheDir(), log })
  await checkBackup({ path, binary, namespace, credentials: undefined, isNew: true }, log)
  expect(await filesWith(password)).toEqual(['mail-password.json'])
}, 180_000)
