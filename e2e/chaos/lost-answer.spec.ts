import type { Connection } from '../../electron/cluster/etcd/model'
import { keyspace } from '../../electron/data/keyspace/index'
import { expectAccessible } from '../drivers/accessible'
import { brokenLine } from '../drivers/broken-line'
import { type TillDriver, temporaryDataDir } from '../drivers/till'
import { expect, test } from '../fixtures'
import { inSoak } from '../hosts'
import { openCounter } from '../pages/counter-page'

const event = 'The Big Céilí'

/** A terminal's orders in the cluster, excluding tombstones. */
async function ordersOf(keys: Connection, terminalId: string): Promise<string[]> {
  const numbers: string[] = []
  for await (const { kvs } of keys.pages(keyspace.order.prefix()))
    for (const kv of kvs) {
      const order = keyspace.order.read(kv)
      if (order.status !== 'abandoned' && order.terminalId === terminalId) numbers.push(order.number)
    }
  return numbers
}

/** Returns a window of `till` with one adult ticket in the basket, along with the till's id. */
async function windowWithOneAdult(till: TillDriver) {
  const counter = await openCounter(till)
  await counter.openEvent(event)
  await counter.page.keyboard.press('F1')
  await expect(counter.pay).toBeEnabled()
  return { counter, terminalId: await counter.terminalId() }
}

test('a sale whose response is lost shows as being checked, and is then confirmed exactly once', async ({
  till,
  startTill,
}) => {
  await using line = await brokenLine(till.endpoints)
  const lonely = await startTill({ endpoints: [line.proxy.address] })
  const { counter, terminalId } = await windowWithOneAdult(lonely)
  line.proxy.dropNextAnswer()
  await counter.page.keyboard.press('Enter')
  const card = counter.page.getByText('Checking what happened to the last sale')
  await expect(card).toBeVisible()
  expect(await ordersOf(line.keys, terminalId)).toHaveLength(1)

  await line.proxy.resume()
  const number = await counter.orderNumber()
  expect(await ordersOf(line.keys, terminalId)).toEqual([number])
})

test(
  'a sale that turns out to have failed shows the amount to refund, and can be retried with one key',
  inSoak,
  async ({ till, startTill }) => {
    await using line = await brokenLine(till.endpoints)
    const lonely = await startTill({ endpoints: [line.proxy.address] })
    const { counter, terminalId } = await windowWithOneAdult(lonely)
    line.proxy.stall('requests')
    await counter.page.keyboard.press('Enter')
    await expect(counter.page.getByText('Checking what happened to the last sale')).toBeVisible()
    // A manager changes the price in the meantime, and the till's request never arrives.
    const key = keyspace.ticketType.key('big-ceili', 'pink')
    const kv = await line.keys.get(key)
    if (!kv) throw new Error('the demonstration has another Céilí')
    await line.keys.txn({ compare: [], success: [{ op: 'put', key, value: kv.value }] })
    line.proxy.cut()
    await line.proxy.resume()

    await expect(counter.page.getByRole('alert', { name: 'The last sale did not go through' })).toBeVisible()
    await expect(counter.page.getByRole('alert', { name: 'The last sale did not go through' })).toContainText(
      'Return €14.00',
    )
    await expectAccessible(counter.page)
    expect(await ordersOf(line.keys, terminalId)).toEqual([])
    await counter.page.getByRole('button', { name: 'Sell again' }).click()
    const number = await counter.orderNumber()
    expect(await ordersOf(line.keys, terminalId)).toEqual([number])
  },
)

test(
  'a till killed between committing a sale and receiving the response finds the sale on restart',
  inSoak,
  async ({ till, startTill }) => {
    await using line = await brokenLine(till.endpoints)
    const folder = await temporaryDataDir()
    const options = { endpoints: [line.proxy.address], dataDir: folder.dataDir }
    const first = await startTill(options)
    const { counter, terminalId } = await windowWithOneAdult(first)
    line.proxy.dropNextAnswer()
    await counter.page.keyboard.press('Enter')
    await expect.poll(() => ordersOf(line.keys, terminalId)).toHaveLength(1)
    await first.kill()
    await line.proxy.resume()

    const second = await startTill(options)
    const again = await openCounter(second)
    const [number = ''] = await ordersOf(line.keys, terminalId)
    await expect(again.lastSale).toContainText(number)
    expect(await ordersOf(line.keys, terminalId)).toEqual([number])
    await second.stop()
    await folder.remove()
  },
)
