import { mkdtemp, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { Etcd3 } from 'etcd3'
import { expect, it, onTestFinished, vi } from 'vitest'
import { newId } from '#shared/base/ids'
import { connect } from '../../cluster/etcd/connection'
import { launchApp } from '../../tools/testing/launched-app'
import { quietLog } from '../../tools/testing/log'
import { cash, newSale, seats } from '../../tools/testing/terminal'
import { openSmallVenue, smallVenue } from '../../tools/testing/venue'
import { startWebProxy } from '../../tools/testing/web-proxy'

it('bypasses any web proxy when selling, reporting, checking integrity and testing the connection', async () => {
  const dataDir = await mkdtemp(join(tmpdir(), 'box-office-web-proxy-'))
  onTestFinished(() => rm(dataDir, { recursive: true, force: true }))
  await using proxy = await startWebProxy()
  for (const [name, value] of Object.entries(proxy.environment)) vi.stubEnv(name, value)
  onTestFinished(() => void vi.unstubAllEnvs())

  await using till = await launchApp(dataDir, undefined, 3)
  const { page, app } = till
  const endpoints = [...(await app.endpoints)]
  const venue = connect({ endpoints, namespace: 'ticketcd/', seed: 'test', log: quietLog })
  await openSmallVenue(venue)
  venue.close()
  await page.session.setUp({
    operationId: newId(),
    name: 'Ines',
    username: 'ines',
    password: 'a long password',
  })
  const sale = newSale()
  await page.selling.hold({ ...sale, wanted: seats(1) })
  await page.selling.commit({ ...sale, payments: cash(smallVenue.hall.adultMinor) })

  const { nodes } = await page.access.test({ access: { endpoints, namespace: 'ticketcd/' } })
  expect(nodes.map(({ problem }) => problem)).toEqual(endpoints.map(() => undefined))
  await page.integrityCheck.begin({})
  for await (const { running, result, failed } of await page.integrityCheck.state()) {
    if (running) continue
    expect(failed).toBeUndefined()
    expect(result?.counts.orders).toBe(1)
    break
  }
  for await (const { phase } of await page.reports.state()) if (phase === 'live') break
  expect(proxy.asked).toBe(0)

  // A client with default settings does use the proxy, and logs an error.
  vi.spyOn(console, 'error').mockReturnValue()
  onTestFinished(() => void vi.restoreAllMocks())
  const other = new Etcd3({ hosts: endpoints[0] ?? '' })
  await expect(other.get('a')).rejects.toThrow()
  expect(proxy.asked).toBeGreaterThan(0)
  other.close()
})
