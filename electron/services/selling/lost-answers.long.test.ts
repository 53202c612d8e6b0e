import { setTimeout as delay } from 'node:timers/promises'
import { beforeEach, describe, expect, it } from 'vitest'
import { newId } from '#shared/base/ids'
import { isRefusal } from '#shared/contract/refusals'
import { keyspace } from '../../data/keyspace'
import type { FaultProxy } from '../../tools/testing/fault-proxy'
import { cash, newSale, seats, standing, type TestTerminal } from '../../tools/testing/terminal'
import { smallVenue } from '../../tools/testing/venue'
import { venueForEachTest } from '../../tools/testing/venue-for-each-test'

const { eventId, hall, floor } = smallVenue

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

const orders = async () => (await venue.all('order:')).map(kv => keyspace.order.read(kv))

const codeOf = async (work: Promise<unknown>) => {
  const error = await work.then(
    () => 'it worked',
    (reason: unknown) => reason,
  )
  return isRefusal(error) ? error.code : error
}

/** Waits until `probe` confirms that the request has reached the cluster, then lets responses through again. */
const healOnce = async (probe: () => Promise<unknown>, afterMs = 0) => {
  await expect.poll(probe).toBeTruthy()
  await delay(afterMs)
  await proxy.resume()
}

const heldSale = async (...slots: number[]) => {
  const sale = newSale()
  await north.selling.hold(north.seller, { ...sale, wanted: seats(...slots) })
  return { ...sale, payments: cash(slots.length * hall.adultMinor) }
}

describe('the response to a commit', () => {
  it('dropped: one order, reported as done', async () => {
    const sale = await heldSale(0, 1)
    proxy.dropNextAnswer()
    const [receipt] = await Promise.all([north.selling.commit(north.seller, sale), healOnce(hasOrder)])
    expect(receipt.order.number).toBe('T01-000001')
    expect(await orders()).toHaveLength(1)
    expect(await claimOf(0)).toMatchObject({ state: 'sale', orderId: sale.orderId })
  })

  it('delayed past its deadline and past a retry: one order, reported as done', async () => {
    const sale = await heldSale(0)
    proxy.delayAnswers(4_500)
    const [receipt] = await Promise.all([north.selling.commit(north.seller, sale), healOnce(hasOrder, 5_000)])
    expect(receipt.order.orderId).toBe(sale.orderId)
    expect((await orders()).map(order => order.status)).toEqual(['sold'])
  }, 30_000)

  it('never arriving: the page gets an unknown outcome, queries it, and gets the real result', async () => {
    const sale = await heldSale(0)
    proxy.dropNextAnswer()
    expect(await codeOf(north.selling.commit(north.seller, sale))).toMatchObject({ kind: 'outcome-unknown' })
    await proxy.resume()
    const receipt = await north.selling.settle(sale.orderId)
    expect(receipt?.order).toMatchObject({ number: 'T01-000001', status: 'sold' })
    expect(await orders()).toHaveLength(1)
  }, 40_000)

  it('dropped for a direct sale: one order, and no place taken twice', async () => {
    const input = {
      orderId: newId(),
      wanted: standing(2),
      expectedMinor: 2 * floor.adultMinor,
      payments: cash(30_00),
    }
    proxy.dropNextAnswer()
    const [receipt] = await Promise.all([north.selling.sellAtOnce(north.seller, input), healOnce(hasOrder)])
    expect(receipt.order.lines).toHaveLength(2)
    const { count } = await venue.keys.range('claim:', 'claim;', { countOnly: true })
    expect(count).toBe(2)
    expect(await orders()).toHaveLength(1)
  })
})

describe('a message that is still in flight', () => {
  it('cannot create an abandoned order, because the tombstone is written first', async () => {
    const sale = await heldSale(0)
    proxy.stall('requests')
    const late = codeOf(north.selling.commit(north.seller, sale))
    // A second run of the same terminal settles the sale while the first run's message is still in flight.
    const sameTerminal = await venue.start('T01')
    expect(await sameTerminal.selling.settle(sale.orderId)).toBeUndefined()
    await proxy.resume()
    expect(await late).toBe('ORDER_ABANDONED')
    expect((await orders()).map(order => order.status)).toEqual(['abandoned'])
    await sameTerminal[Symbol.asyncDispose]()
  }, 30_000)
})

describe('a drop whose response was lost', () => {
  it('with the seat sold elsewhere since: Pay is refused and nothing is overwritten', async () => {
    const sale = await heldSale(4, 5)
    proxy.dropNextAnswer()
    const dropped = codeOf(north.selling.drop(sale.basketId, [{ eventId, areaId: hall.areaId, slot: 5 }]))
    await expect.poll(() => claimOf(5)).toBeUndefined()
    const theirs = newSale()
    await south.caughtUp()
    await south.selling.hold(south.seller, { ...theirs, wanted: seats(5) })
    await south.selling.commit(south.seller, { ...theirs, payments: cash(40_00) })
    await dropped
    await proxy.resume()

    expect(['BASKET_CHANGED', 'PAYMENT_WRONG']).toContain(
      await codeOf(north.selling.commit(north.seller, sale)),
    )
    expect(await claimOf(5)).toMatchObject({ state: 'sale', orderId: theirs.orderId, terminalId: 'T02' })
    const mine = await north.selling.commit(north.seller, { ...sale, payments: cash(40_00) })
    expect(mine.order.lines.map(line => line.slot)).toEqual([4])
    expect(await orders()).toHaveLength(2)
  }, 30_000)
})

describe('a hold whose response was lost', () => {
  it('is resent and applied once', async () => {
    // Hold a seat first, so that the lease already exists.
    await north.selling.hold(north.seller, { ...newSale(), wanted: seats(6) })
    const sale = newSale()
    proxy.dropNextAnswer()
    const [basket] = await Promise.all([
      north.selling.hold(north.seller, { ...sale, wanted: seats(7) }),
      healOnce(() => claimOf(7)),
    ])
    expect(basket.stored.lines.map(line => line.slot)).toEqual([7])
    const next = await north.selling.hold(north.seller, { ...newSale(), wanted: seats(8) })
    expect(next.leaseId).not.toBe(basket.leaseId)
    expect((await north.selling.commit(north.seller, { ...sale, payments: cash(40_00) })).order.status).toBe(
      'sold',
    )
  })
})

describe('an unreachable cluster', () => {
  it('causes an immediate refusal with a clear message, and selling resumes when it is back', async () => {
    const sale = await heldSale(0)
    proxy.refuse()
    proxy.cut()
    const failure = await codeOf(north.selling.commit(north.seller, sale))
    expect(['unavailable', 'outcome-unknown']).toContain((failure as { kind: string }).kind)
    await proxy.resume()
    await expect
      .poll(async () => (await north.connection.members()).every(member => member.answers))
      .toBe(true)
    const settled = await north.selling.settle(sale.orderId)
    const orderId = settled ? sale.orderId : newId()
    expect((await north.selling.commit(north.seller, { ...sale, orderId })).order.status).toBe('sold')
    expect((await orders()).filter(order => order.status === 'sold')).toHaveLength(1)
  }, 30_000)
})

async function hasOrder(): Promise<boolean> {
  return (await orders()).length > 0
}

describe('a sale retried by a different route', () => {
  it('is not reported as failed while its first message may still arrive', async () => {
    // A direct sale gets no response; then the same sale is retried from an expired basket.
    const sale = newSale()
    proxy.stall('requests')
    const atOnce = { orderId: sale.orderId, wanted: seats(5), expectedMinor: hall.adultMinor }
    const lost = north.selling.sellAtOnce(north.seller, { ...atOnce, payments: cash(hall.adultMinor) })
    await expect(lost).rejects.toMatchObject({ kind: 'outcome-unknown' })
    await proxy.resume()
    const second = { basketId: newId(), orderId: sale.orderId }
    await north.selling.hold(north.seller, { ...second, wanted: seats(6) })
    const taken = await venue.keys.get(keyspace.basket.key('T01', second.basketId))
    await venue.keys.leases.revoke(taken?.leaseId ?? '')
    const refused = await codeOf(
      north.selling.commit(north.seller, { ...second, payments: cash(hall.adultMinor) }),
    )
    const [made] = await orders()
    // The reported outcome is final: either the order exists, or its tombstone does.
    if (refused === 'ORDER_ABANDONED') expect(made?.status).toBe('abandoned')
    else {
      expect(made?.status).toBe('sold')
      expect(['ORDER_EXISTS', 'it worked']).toContain(refused)
    }
  })

  it('is recognised as the same sale after another till has changed its seat', async () => {
    const other = newSale()
    await south.selling.hold(south.seller, { ...other, wanted: seats(5) })
    await south.selling.commit(south.seller, { ...other, payments: cash(hall.adultMinor) })
    const sale = await heldSale(0)
    const place = (slot: number) => ({ eventId, areaId: hall.areaId, slot })
    proxy.stall('answers')
    const answer = north.selling.commit(north.seller, sale)
    await expect.poll(async () => (await orders()).length).toBe(2)
    await south.selling.swap(south.seller, {
      orderId: other.orderId,
      operationId: newId(),
      place: place(5),
      with: { orderId: sale.orderId, place: place(0) },
    })
    await expect(answer).rejects.toMatchObject({ kind: 'outcome-unknown' })
    await proxy.resume()
    const again = await north.selling.commit(north.seller, sale)
    expect(again.order.lines.map(line => line.slot)).toEqual([5])
  })

  it('is recognised as the same sale when its screen has not yet seen that it succeeded', async () => {
    const sale = await heldSale(0)
    proxy.stall('answers')
    await expect(north.selling.commit(north.seller, sale)).rejects.toMatchObject({ kind: 'outcome-unknown' })
    await proxy.resume()
    const again = await north.selling.commit(north.seller, sale)
    expect(again.order.lines.map(line => line.slot)).toEqual([0])
    expect(await orders()).toHaveLength(1)
  })
})

it('does not revoke the lease while one window opens a basket and another window’s attempt has an unknown outcome', async () => {
  await north.selling.hold(north.seller, { ...newSale(), wanted: seats(0) })
  proxy.stall('answers')
  const second = newSale()
  const opening = [
    codeOf(north.selling.hold(north.seller, { ...newSale(), wanted: seats(1) })),
    codeOf(north.selling.hold(north.seller, { ...second, wanted: seats(2) })),
  ]
  await delay(2_000)
  await proxy.resume()
  const [, told] = await Promise.all(opening)
  // The result that the till reported for its seat remains valid.
  await north.caughtUp()
  if (told === 'it worked') expect(await claimOf(2)).toMatchObject({ basketId: second.basketId })
  else
    expect(await codeOf(north.selling.hold(north.seller, { ...second, wanted: seats(3) }))).not.toBe(
      'it worked',
    )
})
