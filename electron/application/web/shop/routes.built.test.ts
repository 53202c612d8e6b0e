import { readdir, readFile } from 'node:fs/promises'
import { join, relative, sep } from 'node:path'
import { expect, it } from 'vitest'
import { apiOperations } from '#shared/api/http/index'
import { apiPrefix } from '#shared/api/venue-server'
import { newId } from '#shared/base/ids'
import { contract } from '#shared/contract/index'
import { ushersContract } from '#shared/door/contract'
import { shopContract } from '#shared/shop/contract'
import { usualShopSettings } from '#shared/shop/settings'
import { startApp } from '../../../tools/testing/app'
import { ensureBuilt, inBuild } from '../../../tools/testing/built'
import { startCluster } from '../../../tools/testing/cluster'
import { listeningOf } from '../../../tools/testing/listening'
import { admin } from '../../../tools/testing/printing-till'
import { rawRequest } from '../../../tools/testing/raw-request'
import { openSmallVenue } from '../../../tools/testing/venue'
import { pageFiles } from '../serving/page-files'

const pages = [
  '/',
  '/production/recital',
  '/performance/recital',
  '/checkout',
  '/order/any',
  '/tickets',
  '/terms',
  '/privacy',
]
const tricks = [
  '/shop/../index.html',
  '/shop/assets/../../index.html',
  '/shop/assets/%2e%2e/%2e%2e/index.html',
  '/shop/assets/..%2f..%2findex.html',
  '/shop/assets/..\\..\\index.html',
  '/shop/assets/',
  '/shop/',
  '//index.html',
  '/order/any/../../index.html',
  '/pictures/../index.html',
  `/pictures/${'0'.repeat(32)}`,
  '/production/unknown',
  '/calls/../rpc',
  '/calls/constructor',
  '/calls/__proto__',
  '/calls/venue/',
  '/%',
  '/%00',
]

it('is off until it is switched on, listens on loopback, and serves nothing but the shop', async () => {
  await ensureBuilt()
  await using cluster = await startCluster()
  const keys = cluster.connection(cluster.freshNamespace())
  await openSmallVenue(keys)
  const folder = inBuild('renderer')
  await using till = await startApp(cluster, { namespace: keys.namespace, files: await pageFiles(folder) })
  const staff = till.page()
  await staff.session.setUp({ ...admin, operationId: newId() })
  const settings = { reach: 'computer', port: 0, servesApi: true, servesWindow: true } as const
  await staff.venueServer.set({ operationId: newId(), settings })

  const listening = () => (process.platform === 'linux' ? listeningOf(process.pid) : undefined)
  const before = listening()
  const off = { ...usualShopSettings, port: 0 }
  expect((await staff.onlineShop.set({ seen: usualShopSettings, wanted: off })).localAddress).toBeUndefined()
  const on = await staff.onlineShop.set({ seen: off, wanted: { ...off, terminalId: 'T01' } })
  expect(listening()).toEqual(before && { here: before.here + 1, outside: 0 })
  const url = on.localAddress ?? expect.fail()

  const files = (await readdir(folder, { recursive: true, withFileTypes: true }))
    .filter(entry => entry.isFile())
    .map(({ parentPath, name }) => `/${relative(folder, join(parentPath, name)).split(sep).join('/')}`)
  const assets = files.filter(path => path.startsWith('/shop/assets/'))
  expect(files).toEqual(expect.arrayContaining(['/index.html', '/audience.html', '/phone.html', assets[0]]))
  const procedures = Object.entries({ ...contract, ushers: ushersContract }).flatMap(([domain, ofDomain]) =>
    Object.keys(ofDomain).flatMap(name => [`/calls/${domain}/${name}`, `/rpc/${domain}/${name}`]),
  )
  const calls = Object.keys(shopContract).map(name => `/calls/${name}`)
  const gets = [...pages, ...files, ...files.map(path => `/shop${path}`), ...tricks, '/rpc', '/address-test']
  const routes = [
    ...[...gets, apiPrefix, `${apiPrefix}/openapi.json`].map(path => ({ method: 'GET', path })),
    ...[...calls, ...procedures, ...tricks].map(path => ({ method: 'POST', path })),
    ...apiOperations.map(({ method, path }) => ({ method, path: apiPrefix + path })),
  ]

  const notFound = (await rawRequest(url, '/nothing')).text
  expect(notFound).toContain('/shop/assets/')
  const served = new Set<string>()
  for (const { method, path } of routes) {
    const { status, text, bytes } = await rawRequest(url, path, { method })
    if (!(status === 404 && text === notFound) && !(status === 405 && text === '')) served.add(path)
    if (assets.includes(path)) expect(bytes.equals(await readFile(join(folder, path)))).toBe(true)
  }
  expect(served).toEqual(new Set([...pages, ...assets, ...calls, '/address-test']))

  const headers = {
    connection: 'upgrade',
    upgrade: 'websocket',
    origin: url,
    'sec-websocket-version': '13',
    'sec-websocket-key': btoa('0123456789abcdef'),
  }
  for (const path of ['/', '/rpc', '/calls/wait', `${apiPrefix}/events`])
    expect(await rawRequest(url, path, { headers })).toMatchObject({ status: 404, text: '' })
}, 300_000)
