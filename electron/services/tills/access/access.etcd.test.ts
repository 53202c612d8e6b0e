import { once } from 'node:events'
import { mkdtemp, rm } from 'node:fs/promises'
import { type AddressInfo, connect, createServer } from 'node:net'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterEach, beforeEach, expect, it } from 'vitest'
import { newId } from '#shared/base/ids'
import type { ClusterAccess } from '../../../cluster/etcd/access/model'
import { launchApp } from '../../../tools/testing/launched-app'
import { demandSignIn, startSecuredNode } from '../../../tools/testing/secured-node'
import { workerCluster } from '../../../tools/testing/worker-cluster'

const namespace = 'ticketcd/'
const password = 'a long password'

/** Starts the application and opens a page with an admin signed in. */
async function start(dataDir: string, cluster: ClusterAccess = { endpoints: [] }) {
  const { page, ...app } = await launchApp(dataDir, cluster)
  const who = { username: 'ines', name: 'Ines', password }
  const { empty, terminalId } = await page.system.welcome()
  await (empty
    ? page.session.setUp({ operationId: newId(), ...who })
    : page.session.signIn({ username: 'ines', password }))
  return { ...app, page, terminalId }
}

let folder: string
beforeEach(async () => {
  folder = await mkdtemp(join(tmpdir(), 'box-office-access-'))
})
afterEach(() => rm(folder, { recursive: true }))

it('moves at its next start to a cluster that admits it, has a separate identity there, and regains its old one on return', async () => {
  const cluster = await workerCluster()
  const here = { endpoints: cluster.endpoints, namespace: cluster.freshNamespace() }
  await using node = await startSecuredNode()
  await using users = await demandSignIn(node, { till: 'secret' })
  await users.permit('till', namespace)
  const there = { endpoints: [node.endpoint], namespace }
  const credentials = { username: 'till', password: 'secret' }
  const [dataDir, other] = [join(folder, 'till'), join(folder, 'other')]
  {
    await using first = await start(other, { ...there, credentials })
    expect(first.terminalId).toBe('T01')
  }
  {
    await using till = await start(dataDir, here)
    expect(till.terminalId).toBe('T01')
    expect(await till.page.access.state()).toEqual({ now: here, secretsKeptBy: 'file' })
    expect(await till.page.access.test({})).toMatchObject({ nodes: [{ endpoint: here.endpoints[0] }] })

    const wrong = { ...there, ...credentials, password: 'wrong' }
    expect(await till.page.access.save({ access: wrong })).toMatchObject({
      saved: false,
      nodes: [{ problem: { code: 'user-refused' } }],
    })
    expect(await till.page.access.state()).toEqual({ now: here, secretsKeptBy: 'file' })
    expect(await till.page.access.save({ access: { ...there, ...credentials } })).toMatchObject({
      saved: true,
    })
    expect(await till.page.access.state()).toMatchObject({ now: here, next: { ...there, username: 'till' } })
  }
  {
    await using till = await start(dataDir)
    expect(till.terminalId).toBe('T02')
    expect(await till.page.access.state()).toMatchObject({ now: { ...there, username: 'till' } })
    // The cluster also admits the process that runs the reports.
    for await (const state of await till.page.reports.state()) {
      if (state.phase === 'failed') expect.fail(state.problem)
      if (state.phase === 'live') break
    }
    await till.page.access.forget()
    expect(await till.page.access.state()).not.toHaveProperty('next')
  }
  await using till = await start(dataDir, here)
  expect(till.terminalId).toBe('T01')
})

it('keeps the access it was started with, and its identity', async () => {
  const cluster = await workerCluster()
  const here = { endpoints: cluster.endpoints, namespace: cluster.freshNamespace() }
  const dataDir = join(folder, 'till')
  {
    await using till = await start(dataDir, here)
    expect(await till.page.access.save({})).toMatchObject({ saved: true })
  }
  await using till = await start(dataDir)
  expect(till.terminalId).toBe('T01')
  expect(await till.page.access.state()).toEqual({ now: here, next: here, secretsKeptBy: 'file' })
})

it('sends a saved password only to the nodes it was saved for, never to a newly typed address', async () => {
  await using node = await startSecuredNode()
  await using users = await demandSignIn(node, { till: 'of-the-till' })
  await users.permit('till', namespace)
  const credentials = { username: 'till', password: 'of-the-till' }
  await using till = await start(join(folder, 'till'), { endpoints: [node.endpoint], namespace, credentials })

  const heard: Buffer[] = []
  await using stranger = createServer(socket => {
    const way = connect(Number(new URL(node.endpoint).port), '127.0.0.1').on('error', () => {})
    socket.on('error', () => {}).on('data', part => heard.push(part))
    socket.pipe(way).pipe(socket)
  })
  await once(stranger.listen(0, '127.0.0.1'), 'listening')
  const { port } = stranger.address() as AddressInfo
  const problemAt = async (endpoint: string) => {
    const { nodes } = await till.page.access.test({
      access: { endpoints: [endpoint], namespace },
      isEdit: true,
    })
    return nodes[0]?.problem?.code
  }
  expect(await problemAt(node.endpoint)).toBeUndefined()
  expect(await problemAt(`http://127.0.0.1:${port}`)).toBe('user-wanted')
  expect(heard.length).toBeGreaterThan(0)
  expect(Buffer.concat(heard).includes('of-the-till')).toBe(false)
})
