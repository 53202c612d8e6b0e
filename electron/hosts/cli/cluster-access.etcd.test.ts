import { mkdtemp, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterEach, beforeEach, describe, expect, it } from 'vitest'
import { claimDataFolder, fileSecrets, readRunning, writeAccess } from '../../cluster/data-folder'
import { put } from '../../cluster/etcd/txn'
import { loadDemo } from '../../services/demo/venue'
import { answerOf } from '../../tools/testing/cli'
import { quietLog as log } from '../../tools/testing/log'
import { workerCluster } from '../../tools/testing/worker-cluster'
import { parseFlags } from '../launch/flags'
import { launch } from '../launch/launch'
import { runCli } from './run'

let dataDir: string
beforeEach(async () => {
  dataDir = await mkdtemp(join(tmpdir(), 'cli-'))
})
afterEach(() => rm(dataDir, { recursive: true, force: true }))

const ask = (question: unknown, ...flags: string[]) =>
  answerOf(['query', JSON.stringify(question), '--data-dir', dataDir, '--json', ...flags])

describe('the cluster that a command uses', () => {
  it('is the data folder’s own, started on demand with its data kept for next time', async () => {
    const small = ['--events', '2', '--users', '3', '--purchases', '1']
    const filled = await answerOf(['populate', ...small, '--data-dir', dataDir])
    expect(filled.status).toBe(0)
    expect(filled.err).toContain(`Temporarily starting the cluster in ${dataDir}`)
    expect(await readRunning(dataDir)).toBeUndefined()
    const { out } = await ask({ prefix: 'event:' })
    expect((JSON.parse(out[0] ?? '') as { rows: unknown[] }).rows.length).toBe(2)
  })

  it('is the running application’s, which is left undisturbed', async () => {
    const cluster = await workerCluster()
    const connection = cluster.connection()
    await connection.txn({ compare: [], success: [put('event:e1', '{"v":1}')] })
    const claim = await claimDataFolder(dataDir, 'desktop')
    if (claim.outcome !== 'owned') throw new Error('the folder is new')
    await claim.folder.publish({ endpoints: cluster.endpoints, namespace: connection.namespace })
    const { status, out, err } = await ask({ get: 'event:e1' })
    expect({ status, err }).toEqual({ status: 0, err: [] })
    expect(JSON.parse(out[0] ?? '')).toMatchObject({ rows: [{ key: 'event:e1', value: { v: 1 } }] })
    expect(await readRunning(dataDir)).toBeDefined()
    await claim.folder.release()
  })

  it('is the one that an admin saved for the next start', async () => {
    const cluster = await workerCluster()
    const connection = cluster.connection()
    await connection.txn({ compare: [], success: [put('event:e1', '{"v":1}')] })
    await writeAccess(
      dataDir,
      { endpoints: cluster.endpoints, namespace: connection.namespace },
      '',
      fileSecrets,
    )
    const { out } = await ask({ get: 'event:e1' })
    expect(JSON.parse(out[0] ?? '')).toMatchObject({ rows: [{ key: 'event:e1', value: { v: 1 } }] })
  })

  it('is found as soon as a starting application publishes its endpoints', async () => {
    const cluster = await workerCluster()
    const claim = await claimDataFolder(dataDir, 'browser')
    if (claim.outcome !== 'owned') throw new Error('the folder is new')
    const asking = ask({ prefix: 'event:' }, '--namespace', cluster.freshNamespace())
    await claim.folder.publish({ endpoints: cluster.endpoints })
    expect(await asking).toMatchObject({ status: 0, err: [] })
    await claim.folder.release()
  })
})

describe('a command that is run while the demo loads', () => {
  const waiting = 'Waiting for the demo to finish loading.'

  it('waits for a till started with --demo, even before it has written anything', async () => {
    const cluster = await workerCluster()
    const where = ['--endpoints', cluster.endpoints.join(), '--namespace', cluster.freshNamespace()]
    const launched = await launch(parseFlags(['--demo', '--data-dir', dataDir, ...where]), 'browser', '0.0.0')
    if (launched.outcome !== 'owned') throw new Error('the folder is new')
    try {
      const auditing = answerOf(['audit', '--json', '--data-dir', dataDir])
      launched.start()
      const { status, out, err } = await auditing
      expect({ status, said: err[0] }, [...out, ...err].join('\n')).toEqual({ status: 0, said: waiting })
      expect(JSON.parse(out[0] ?? '').orders).toBeGreaterThan(0)
      expect((await ask({ get: 'config:demo' })).err).toEqual([])
    } finally {
      await launched.close()
    }
  })

  it('waits for any other till too, until Ctrl+C', async () => {
    const cluster = await workerCluster()
    const connection = cluster.connection()
    const onProgress = () => {
      throw new Error('halfway')
    }
    await expect(loadDemo({ connection, now: Date.now(), seed: 1, log, onProgress })).rejects.toThrow(
      'halfway',
    )
    const ctrlC = new AbortController()
    const said: string[] = []
    const say = (line: string) => {
      said.push(line)
      ctrlC.abort()
    }
    const where = ['--endpoints', cluster.endpoints.join(), '--namespace', connection.namespace]
    expect(
      await runCli(['audit', '--data-dir', dataDir, ...where], { out: say, err: say }, ctrlC.signal),
    ).toBe(1)
    expect(said).toEqual([waiting, 'Stopped before the demo had finished loading.'])
  })
})
