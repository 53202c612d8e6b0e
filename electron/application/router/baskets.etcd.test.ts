import { afterAll, beforeAll, expect, it } from 'vitest'
import { newId } from '#shared/base/ids'
import type { TerminalClient } from '#shared/contract/index'
import { startApp, type TestApp } from '../../tools/testing/app'
import { cash, newSale, seats } from '../../tools/testing/terminal'
import { openSmallVenue } from '../../tools/testing/venue'
import { workerCluster } from '../../tools/testing/worker-cluster'

const password = 'correct horse'

let north: TestApp
let south: TestApp
/** A cashier at each till. */
let [mira, jonas]: TerminalClient[] = []

beforeAll(async () => {
  const cluster = await workerCluster()
  const namespace = cluster.freshNamespace()
  await openSmallVenue(cluster.connection(namespace))
  north = await startApp(cluster, { namespace })
  south = await startApp(cluster, { namespace })
  const chief = north.page()
  await chief.session.setUp({ operationId: newId(), username: 'chief', name: 'Chief', password })
  const signedIn = async (app: TestApp, username: string) => {
    await chief.users.create({ operationId: newId(), username, name: username, role: 'cashier', password })
    const page = app.page()
    await page.session.signIn({ username, password })
    return page
  }
  mira = await signedIn(north, 'mira')
  jonas = await signedIn(south, 'jonas')
})

afterAll(async () => {
  await north[Symbol.asyncDispose]()
  await south[Symbol.asyncDispose]()
})

const page = (client: TerminalClient | undefined): TerminalClient => {
  if (!client) throw new Error('nobody is signed in')
  return client
}

/** Reads the feed until `found` returns a value. */
async function firstIn<T, R>(feed: AsyncIterable<T>, found: (item: T) => R | undefined): Promise<R> {
  for await (const item of feed) {
    const result = found(item)
    if (result !== undefined) return result
  }
  throw new Error('the feed ended')
}

it('parks a basket at one till and recalls it at the other, through to the sale', async () => {
  const [first, aside, second] = [newSale(), newId(), newSale()]
  await page(mira).selling.hold({ ...first, wanted: seats(0, 1) })
  await page(mira).baskets.extend({ basketId: first.basketId, newBasketId: newId() })
  await page(mira).baskets.putAside({
    basketId: first.basketId,
    newBasketId: aside,
    customerName: 'Ms Okafor',
  })
  const waiting = await firstIn(await page(jonas).baskets.aside({}), ({ value }) =>
    value.baskets.find(({ basketId }) => basketId === aside),
  )
  expect(waiting).toMatchObject({ customerName: 'Ms Okafor', places: [{ count: 2 }] })
  expect(waiting.held).toHaveLength(2)
  const { terminalId, basketId } = waiting
  await page(jonas).baskets.recall({
    terminalId,
    basketId,
    newBasketId: second.basketId,
    orderId: second.orderId,
  })
  const back = await firstIn(await page(jonas).selling.baskets({}), ({ value }) =>
    value.baskets.find(basket => basket.basketId === second.basketId),
  )
  const { order } = await page(jonas).selling.commit({ ...second, payments: cash(back.totalMinor) })
  expect(order.lines).toHaveLength(2)
})
