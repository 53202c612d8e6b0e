import { mkdtemp, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { createRouterClient } from '@orpc/server'
import { expect, it } from 'vitest'
import { newId } from '#shared/base/ids'
import type { TerminalStatus } from '#shared/base/system-contract'
import { createApp } from '../application/startup'
import type { Credentials } from '../cluster/etcd/access/model'
import { makeAuthority, makeNodeCertificate } from '../cluster/etcd/certificates'
import { startFaultProxy } from '../tools/testing/fault-proxy'
import { quietLog } from '../tools/testing/log'
import { promisedMs } from '../tools/testing/patience'
import { demandSignIn, startSecuredNode } from '../tools/testing/secured-node'

const namespace = 'ticketcd/'
const inDays = (days: number) => new Date(Date.now() + days * 24 * 3_600_000)
const until = inDays(30)

const admin = () => ({ operationId: newId(), username: 'ines', name: 'Ines', password: 'a long password' })

/** Starts a complete terminal. Includes a helper that waits until its pages show a given status. */
async function startTill(endpoint: string, credentials: Credentials) {
  const dataDir = await mkdtemp(join(tmpdir(), 'box-office-app-'))
  const app = createApp({ dataDir, endpoints: [endpoint], credentials, log: quietLog, version: '0.0.0-test' })
  const page = createRouterClient(app.router, { context: app.openPage() })
  return {
    ready: app.ready,
    page,
    /** @returns the milliseconds until the status appeared */
    async told(is: (status: TerminalStatus) => boolean): Promise<number> {
      const begun = performance.now()
      for await (const { value } of await page.system.status({}))
        if (is(value)) return performance.now() - begun
      throw new Error('The terminal says no more')
    },
    async [Symbol.asyncDispose]() {
      await app.close()
      await rm(dataDir, { recursive: true, force: true })
    },
  }
}

it('reports what prevents it from starting, and starts once that is fixed', async () => {
  await using node = await startSecuredNode()
  await using users = await demandSignIn(node, { till: 'secret' })
  await using till = await startTill(node.endpoint, { username: 'till', password: 'secret' })
  await till.told(
    ({ phase, nodes }) =>
      phase === 'kept-out' && /^This till does not have read access/.test(nodes[0]?.problem ?? ''),
  )
  await users.permit('till', namespace)
  await till.ready
  expect(await till.page.system.welcome()).toMatchObject({ empty: true })
})

it('stops selling within three seconds when its role loses its rights, and resumes when they are restored', async () => {
  await using node = await startSecuredNode()
  await using users = await demandSignIn(node, { till: 'secret' })
  await users.permit('till', namespace)
  await using till = await startTill(node.endpoint, { username: 'till', password: 'secret' })
  await till.told(({ phase }) => phase === 'selling')
  await users.forbid('till', namespace)
  expect(await till.told(({ phase }) => phase === 'refused')).toBeLessThan(promisedMs(3_000))
  await expect(till.page.session.setUp(admin())).rejects.toMatchObject({
    code: 'CLUSTER_REFUSED',
    data: { why: 'not-allowed' },
  })
  await users.permit('till', namespace)
  expect(await till.told(({ phase }) => phase === 'selling')).toBeLessThan(promisedMs(3_000))
})

it('stops within three seconds of losing its connection to a node with an expired certificate, and resumes with a new one', async () => {
  const authority = await makeAuthority('Orpheum', { until })
  const certificate = await makeNodeCertificate(authority, ['127.0.0.1'], { until })
  await using node = await startSecuredNode({ certificate })
  await using line = await startFaultProxy(node.endpoint)
  await using till = await startTill(line.address.replace('http:', 'https:'), {
    authority: authority.certificate,
  })
  await till.told(({ phase }) => phase === 'selling')
  const over = { from: inDays(-9), until: inDays(-1) }
  await node.show(await makeNodeCertificate(authority, ['127.0.0.1'], over))
  line.cut()
  expect(await till.told(({ phase }) => phase === 'no-quorum')).toBeLessThan(promisedMs(3_000))
  await till.told(({ nodes }) => /certificate has expired/.test(nodes[0]?.problem ?? ''))
  await node.show(certificate)
  expect(await till.told(({ phase }) => phase === 'selling')).toBeLessThan(promisedMs(3_000))
})
