import { mkdir, mkdtemp, rm, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { createRouterClient } from '@orpc/server'
import { afterEach, beforeEach, expect, it } from 'vitest'
import { audiencePage } from '#shared/audience/audience'
import { newId } from '#shared/base/ids'
import type { TerminalClient } from '#shared/contract/index'
import { parseFlags } from '../../hosts/launch/flags'
import { launch } from '../../hosts/launch/launch'
import { refusalOf } from '../../tools/testing/foyer'
import { admin } from '../../tools/testing/printing-till'
import { openWindow } from '../../tools/testing/window'
import { workerCluster } from '../../tools/testing/worker-cluster'
import { pageFiles } from './serving/page-files'

let folder: string
beforeEach(async () => {
  folder = await mkdtemp(join(tmpdir(), 'box-office-window-'))
  await mkdir(join(folder, 'pages'))
  await writeFile(join(folder, 'pages', 'index.html'), 'staff')
  await writeFile(join(folder, 'pages', audiencePage), 'audience')
})
afterEach(() => rm(folder, { recursive: true, force: true }))

const launchWith = async (...args: string[]) => {
  const cluster = await workerCluster()
  const flags = parseFlags(['--headless', '--data-dir', join(folder, 'till'), ...args])
  const access = { endpoints: [...cluster.endpoints], namespace: cluster.freshNamespace() }
  return launch({ ...flags, cluster: access }, 'browser', '0.0.0-test')
}

async function started(...args: string[]) {
  const launched = await launchWith(...args)
  if (launched.outcome !== 'owned') throw new Error('the folder is ours')
  const app = launched.start(await pageFiles(join(folder, 'pages')))
  await app.ready
  await launched.folder.publish({ address: 'http://127.0.0.1:1/' })
  const page: TerminalClient = createRouterClient(app.router, { context: app.openPage() })
  return { page, [Symbol.asyncDispose]: launched.close }
}

it('serves only kiosk pages when started with --window, and opens no staff page alongside them', async () => {
  await using till = await started('--window')
  expect(await till.page.audience.welcome()).toMatchObject({ at: 'foyer', prints: false })
  const setUp = till.page.session.setUp({ ...admin, operationId: newId() })
  expect(await refusalOf(setUp)).toMatchObject({ code: 'FORBIDDEN' })
  await expect(launchWith()).rejects.toThrow('with --window. Stop it')
})

it('serves the kiosk on the network only if an admin allows it, without peripherals and with few pages per device', async () => {
  await using till = await started()
  const { session, settings, venueServer } = till.page
  await session.setUp({ ...admin, operationId: newId() })
  await settings.setCardDevice({ operationId: newId(), kind: 'simulated' })
  const serve = async (servesWindow: boolean) => {
    const wanted = { reach: 'computer', port: 0, servesApi: false, servesWindow } as const
    return (await venueServer.set({ operationId: newId(), settings: wanted })).addresses[0] ?? ''
  }
  expect((await fetch(await serve(false))).status).toBe(404)

  const address = await serve(true)
  for (const path of ['/', '/index.html']) expect(await (await fetch(address + path)).text()).toBe('audience')
  const { terminal } = await openWindow(address)
  const { at, pays } = await terminal.audience.welcome()
  expect({ at, pays }).toEqual({ at: 'network', pays: undefined })
  const signIn = terminal.session.signIn({ username: admin.username, password: admin.password })
  expect(await refusalOf(signIn)).toMatchObject({ code: 'NOT_FOUND' })
  for (let page = 2; page <= 4; page++) await openWindow(address)
  await expect(openWindow(address)).rejects.toThrow('429')
})
