import { describe, expect, it } from 'vitest'
import { newId } from '#shared/base/ids'
import { gridPlan } from '#shared/testing/grid-plan'
import { auditKeyspace } from '../../checks/audit/audit-keyspace'
import { ClusterFailure } from '../../cluster/etcd/model'
import { eventRow } from '../../data/replica'
import {
  at,
  eventId,
  grid,
  hold,
  type Meddle,
  movingVenue,
  refund,
  rowOf,
  sell,
  ticketMinor,
  withoutRows,
} from '../../tools/testing/moving-venue'
import { refusedWith } from '../../tools/testing/refused'

const { venue, open, orderOf, slotsOf, claims } = movingVenue()

describe('while a performance is being moved', () => {
  const pit = grid(withoutRows(1))

  it('a seat in a basket blocks the move, even if it is added at the last moment', async () => {
    const { cashier, move, meddling } = await open(pit)
    let basketId = ''
    meddling.push(async send => {
      ;({ basketId } = await hold(cashier, 3))
      return send()
    })
    expect(await refusedWith('NOT_MOVED', move())).toEqual({ kind: 'held', count: 1, names: ['T02'] })
    await cashier.selling.release(basketId)
    await hold(cashier, 33)
    await move()
  })

  it('a customer whose card is being charged is moved too, and pays for the new seat', async () => {
    const { till, cashier, move } = await open(pit)
    const { selling, seller } = cashier
    const sale = await hold(cashier, 0)
    await selling.beginPayment(seller, { ...sale, payments: [{ method: 'card', amountMinor: ticketMinor }] })
    await move()
    const word = {
      orderId: sale.orderId,
      operationId: newId(),
      paymentId: `${sale.orderId}.1`,
      by: 'device',
      outcome: 'charged',
    } as const
    expect(await selling.settlePayment(seller, word)).toMatchObject({ status: 'sold', lines: [{ slot: 10 }] })
    // The guest never had a ticket for the old seat.
    expect((await till.moves.guests({ eventId })).guests).toMatchObject([{ tickets: [{ isOwed: false }] }])
  })

  it('an exchange that started earlier releases the new seat', async () => {
    const { cashier, move } = await open(pit)
    const orderId = await sell(cashier, 0)
    const { basketId } = await hold(cashier, 39)
    await move()
    const step = { orderId, operationId: newId(), basketId, payments: [], to: { method: 'cash' as const } }
    await cashier.selling.exchange(cashier.seller, { ...step, from: [at(0)] })
    expect(await claims()).toEqual({ 39: 'sale' })
  })

  it('a ticket refunded at the last moment is not reinstated', async () => {
    const { cashier, move, meddling } = await open(pit)
    const orderId = await sell(cashier, 0)
    meddling.push(send => refund(cashier, orderId, 0).then(send))
    await move()
    expect([await slotsOf(orderId), await claims()]).toEqual([[], {}])
  })

  it.each([
    ['a proposed seat', 10],
    ['another seat that vanishes', 5],
  ])('a sale of %s sends the manager back to the proposals', async (_, slot) => {
    const { cashier, move, meddling } = await open(pit)
    await sell(cashier, 0)
    meddling.push(send => sell(cashier, slot).then(send))
    expect(await refusedWith('NOT_MOVED', move())).toMatchObject({ kind: 'changed' })
    await move()
    expect(Object.keys(await claims())).toHaveLength(2)
  })

  it('a second manager is told that the move is done, and a retry after a lost response moves no one twice', async () => {
    const { till, cashier, proposed, meddling } = await open(pit)
    const orderId = await sell(cashier, 0)
    const [first, second] = [await proposed(), await proposed()]
    meddling.push(send => send().then(() => Promise.reject(new ClusterFailure('outcome-unknown', 'lost'))))
    await till.moves.move(till.seller, first)
    await cashier.moves.move(cashier.seller, first)
    expect(await refusedWith('NOT_MOVED', cashier.moves.move(cashier.seller, second))).toMatchObject({
      kind: 'changed',
    })
    expect((await orderOf(orderId)).steps).toHaveLength(1)
  })

  it('another till takes over if one crashes halfway, however the orders change in the meantime', async () => {
    const after = grid(seat => (rowOf(seat) <= 9 ? null : rowOf(seat) === 20 ? { door: '2' } : undefined), 20)
    const { till, cashier, move, meddling } = await open(after, grid(undefined, 20))
    cashier.moves.finishing.close()
    const orders: string[] = []
    for (const slot of [...Array(90).keys(), 198, 199]) orders.push(await sell(cashier, slot))
    const die: Meddle = () => {
      till.crash()
      return Promise.reject(new Error('killed'))
    }
    meddling.push(
      send => send(),
      send => send(),
      die,
    )
    await expect(move()).rejects.toThrow('killed')
    expect((await auditKeyspace(venue.keys)).violations).toEqual([])
    expect(await cashier.moves.guests({ eventId })).toMatchObject({ isMoving: true, guests: { length: 80 } })
    const [moved = '', waiting = '', refunded = ''] = [orders[0], orders[85], orders[86]]
    const [taken = -1] = await slotsOf(moved)
    await refund(cashier, refunded, 86)
    const swap = {
      orderId: moved,
      operationId: newId(),
      place: at(taken),
      with: { orderId: waiting, place: at(85) },
    }
    await cashier.selling.swap(cashier.seller, swap)
    await (await venue.start('T03')).moves.finishing.look()
    expect(await cashier.moves.guests({ eventId })).toMatchObject({ isMoving: false })
    expect(Object.values(await claims())).toEqual(Array(91).fill('sale'))
    expect((await orderOf(orders[91] ?? '')).lines).toMatchObject([{ door: '2' }])
  })
})

it('every till counts the customers still seated in a removed section', async () => {
  const both = gridPlan({ sections: 2, rows: 1, seats: 10 })
  const second = { ...both, sections: both.sections.slice(1) }
  const { cashier, move, meddling } = await open(second, both, { ordersAtOnce: 1 })
  cashier.moves.finishing.close()
  for (const slot of [0, 5]) await sell(cashier, slot)
  const counted: unknown[] = []
  meddling.push(
    send => send(),
    async send => {
      await cashier.caughtUp()
      counted.push(eventRow(cashier.replica.state.inventories.get(eventId))?.sold)
      return send()
    },
  )
  await move()
  expect(counted).toEqual([2])
  expect([...(cashier.replica.state.inventories.get(eventId)?.areas.keys() ?? [])]).toEqual(['s2'])
})
