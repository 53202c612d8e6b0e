import { expect, it } from 'vitest'
import { auditKeyspace } from '../../checks/audit/audit-keyspace'
import { startApp } from '../../tools/testing/app'
import { shopVisitor } from '../../tools/testing/shop-venue'
import { workerCluster } from '../../tools/testing/worker-cluster'

it("lets the demo's cashier open the shop, where an access code opens a sale early and unlocks a price", async () => {
  const cluster = await workerCluster()
  const keys = cluster.connection(cluster.freshNamespace())
  await using till = await startApp(cluster, { namespace: keys.namespace })
  const staff = till.page()
  await staff.session.setUpDemo()
  await staff.session.signIn({ username: 'nora', password: 'quayside' })
  const { url } = await staff.onlineShop.open({ inSystemBrowser: false })
  const visitor = shopVisitor(url)
  const offer = async () => {
    const { performance, seats } = await visitor.performance({ eventId: 'glasshouse-riot' })
    return [performance.state, seats.ticketTypes[0]?.prices.some(({ priceType }) => priceType === 'member')]
  }
  expect(await visitor.venue({})).toMatchObject({ isOpen: true, isPractice: true })
  expect(await offer()).toEqual(['not-yet', false])
  await visitor.enterCode({ code: 'friends' })
  expect(await offer()).toEqual(['on-sale', true])
  const { companionPrices } = await visitor.performance({ eventId: 'ferry' })
  expect(companionPrices['zone-b']).toMatchObject({ priceType: 'carer', priceMinor: 0 })
  expect((await auditKeyspace(keys)).violations).toEqual([])
}, 180_000)
