import { beforeEach, describe, expect, it } from 'vitest'
import { newId } from '#shared/base/ids'
import { isRefusal } from '#shared/contract/refusals'
import { ClusterFailure } from '../../../cluster/etcd/model'
import type { FaultProxy } from '../../../tools/testing/fault-proxy'
import { cash, held, newSale, seats, type TestTerminal } from '../../../tools/testing/terminal'
import { venueForEachTest } from '../../../tools/testing/venue-for-each-test'

const chief = { username: 'ines', name: 'Ines Calder', approvedBy: 'ines' }

const venue = venueForEachTest()
let proxy: FaultProxy
/** Behind the proxy. */
let north: TestTerminal
/** Connected directly. */
let south: TestTerminal

beforeEach(async () => {
  proxy = await venue.proxy()
  north = await venue.start('T01', { endpoints: [proxy.address] })
  south = await venue.start('T02')
})

const { claimOf } = venue

const keysOf = async (prefix: string) =>
  (await venue.keys.range(prefix, `${prefix}~`)).kvs.map(({ key }) => key)

const codeOf = (work: Promise<unknown>) =>
  work.then(
    () => 'it worked',
    (error: unknown) =>
      isRefusal(error) ? error.code : error instanceof ClusterFailure ? error.kind : error,
  )

const aside = async (till: TestTerminal, basketId: string) =>
  till.selling.baskets.putAside(till.seller, { basketId, newBasketId: newId(), customerName: 'Ms Okafor' })

/** Starts the fault when the transaction is sent, after its lease has been granted. Resolves once the fault is active. */
const onceGranted = (answer: 'lost' | 'late') =>
  new Promise<void>(begun => {
    const grant = north.connection.leases.grant
    north.connection.leases.grant = async (...args) => {
      north.connection.leases.grant = grant
      const leaseId = await grant(...args)
      if (answer === 'lost') proxy.dropNextAnswer()
      else proxy.stall('requests')
      begun()
      return leaseId
    }
  })

describe('the response to a move', () => {
  it('is dropped: the move is applied once, reported as done, and audited once', async () => {
    const { basketId, basket } = await held(north, 0, 1)
    void onceGranted('lost')
    const newBasketId = newId()
    const moved = north.selling.baskets.putAside(north.seller, {
      basketId,
      newBasketId,
      customerName: 'Ms Okafor',
    })
    await expect.poll(async () => (await claimOf(0))?.leaseId).not.toBe(basket.leaseId)
    await proxy.resume()
    expect((await moved).stored).toMatchObject({
      basketId: newBasketId,
      aside: { customerName: 'Ms Okafor' },
    })
    expect(await keysOf('basket:')).toEqual([`basket:T01:${newBasketId}`])
    expect(await keysOf('audit:')).toHaveLength(1)
    expect((await moved).modRevision).toBe((await venue.keys.get(`basket:T01:${newBasketId}`))?.modRevision)
  }, 20_000)

  it('never arrives for a recall: the outcome is reported as unknown, and the basket is in the till after reconnecting', async () => {
    const { basketId } = await held(south, 0)
    const there = await aside(south, basketId)
    await north.caughtUp()
    void onceGranted('lost')
    const sale = newSale()
    const input = {
      terminalId: 'T02',
      basketId: there.stored.basketId,
      newBasketId: sale.basketId,
      orderId: sale.orderId,
    }
    expect(await codeOf(north.selling.baskets.recall(north.seller, input))).toBe('outcome-unknown')
    await proxy.resume()
    // The retry counts as the same move, which has already been applied.
    await expect.poll(() => codeOf(north.selling.baskets.recall(north.seller, input))).toBe('it worked')
    expect(await keysOf('basket:')).toEqual([`basket:T01:${sale.basketId}`])
    const { order } = await north.selling.commit(north.seller, { ...sale, payments: cash(40_00) })
    expect(order.status).toBe('sold')
  }, 40_000)

  it('is pending while a supervisor takes the basket: the late move finds nothing to move', async () => {
    const { basketId } = await held(north, 0)
    const begun = onceGranted('late')
    const late = codeOf(aside(north, basketId))
    await begun
    const sale = newSale()
    await south.selling.baskets.takeOver(chief, {
      terminalId: 'T01',
      basketId,
      newBasketId: sale.basketId,
      orderId: sale.orderId,
    })
    await south.selling.baskets.free(chief, { terminalId: 'T02', basketId: sale.basketId })
    await proxy.resume()
    expect(['BASKET_TAKEN', 'BASKET_CHANGED', 'outcome-unknown']).toContain(await late)
    await north.caughtUp()
    expect(await claimOf(0)).toBeUndefined()
    expect(await keysOf('basket:')).toEqual([])
  }, 40_000)
})

describe('an extension whose lease had an unanswered request', () => {
  it('moves the basket to a new lease instead of renewing the old one', async () => {
    const { basketId, basket } = await held(north, 0)
    await held(north, 1)
    proxy.dropNextAnswer()
    const grown = north.selling.hold(north.seller, { basketId, orderId: newId(), wanted: seats(2) })
    await expect.poll(() => basket.outcomeUnknown).toBe(true)
    await proxy.resume()
    await grown
    const newBasketId = newId()
    const longer = await north.selling.baskets.extend(north.seller, { basketId, newBasketId })
    expect(longer.stored).toMatchObject({ basketId: newBasketId, extensions: 1 })
    expect(longer.leaseId).not.toBe(basket.leaseId)
    expect(longer.stored.lines).toHaveLength(2)
    // Repeated clicks extend the basket only once.
    expect(await north.selling.baskets.extend(north.seller, { basketId, newBasketId })).toBe(longer)
    expect((await claimOf(2))?.leaseId).toBe(longer.leaseId)
  }, 20_000)
})

describe('a supervisor’s release whose response was dropped', () => {
  it('is applied once, and reported as done', async () => {
    const { basketId } = await held(south, 0, 1)
    await north.caughtUp()
    proxy.dropNextAnswer()
    // The request to read the basket also gets no response, and is retried.
    const freed = north.selling.baskets.free(chief, { terminalId: 'T02', basketId })
    await new Promise(resolve => setTimeout(resolve, 300))
    await proxy.resume()
    await freed
    expect(await claimOf(0)).toBeUndefined()
    expect(await keysOf('audit:')).toHaveLength(1)
    expect(
      await codeOf(south.selling.commit(south.seller, { basketId, orderId: newId(), payments: cash(80_00) })),
    ).toBe('BASKET_TAKEN')
  }, 20_000)
})
