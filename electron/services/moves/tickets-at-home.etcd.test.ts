import { describe, expect, it } from 'vitest'
import { newId } from '#shared/base/ids'
import { scannedPaper } from '#shared/moves/moved-tickets'
import { publishPlan } from '../../tools/testing/halls'
import {
  at,
  eventId,
  grid,
  hold,
  movingVenue,
  only,
  refund,
  sell,
  withoutRows,
} from '../../tools/testing/moving-venue'

const { open, orderOf } = movingVenue()

describe('a ticket that a guest has at home', () => {
  it('stays valid through two moves, until a new one is printed', async () => {
    const { till, cashier, move } = await open(grid(withoutRows(1)))
    const orderId = await sell(cashier, 0)
    const scanned = async (slot: number, issue: number) =>
      scannedPaper(await orderOf(orderId), { place: at(slot), issue })
    const tickets = async () => (await till.moves.guests({ eventId })).guests.flatMap(one => one.tickets)
    await move()
    await move(await publishPlan(till.halls, grid(withoutRows(2)), { layoutId: 'pit' }))
    expect(await scanned(0, 1)).toMatchObject({ is: 'valid', was: { slot: 0 }, line: { slot: 20 } })
    expect(await tickets()).toMatchObject([{ from: { slot: 0 }, to: { slot: 20 }, isOwed: true }])
    await cashier.selling.reissue(cashier.seller, { orderId, operationId: newId(), places: [at(20)] })
    expect(await scanned(0, 1)).toMatchObject({ is: 'replaced', line: { slot: 20 } })
    expect(await scanned(20, 2)).toMatchObject({ is: 'valid', was: undefined })
    expect(await tickets()).toMatchObject([{ isOwed: false }])
    await refund(cashier, orderId, 20)
    expect(await scanned(0, 1)).toEqual({ is: 'given-up' })
  })

  it('puts its holder on the list to notify while its seat has a restricted view that the ticket does not show', async () => {
    const { till, cashier, move, usual } = await open(grid(only({ 's1-1-1': { kind: 'restricted-view' } })))
    await sell(cashier, 0, 1)
    const tickets = async () => (await till.moves.guests({ eventId })).guests.flatMap(one => one.tickets)
    await move()
    expect(await tickets()).toMatchObject([{ to: { slot: 0 }, isOwed: true, isViewRestricted: true }])
    await move(usual)
    expect(await tickets()).toEqual([])
  })

  /** An order for seats 0 and 31. The first guest is moved to seat 10, and refunded. */
  async function refundedAfterMove() {
    const opened = await open(grid(withoutRows(1)))
    const orderId = await sell(opened.cashier, 0, 31)
    await opened.move()
    await refund(opened.cashier, orderId, 10)
    const scanned = async () => scannedPaper(await orderOf(orderId), { place: at(0), issue: 1 }).is
    return { ...opened, orderId, scanned }
  }

  it('stays invalid after a refund when an exchange gives its order the seat printed on it', async () => {
    const { cashier, move, usual, orderId, scanned } = await refundedAfterMove()
    await move(usual)
    const { basketId } = await hold(cashier, 0)
    const step = { orderId, operationId: newId(), basketId, payments: [], to: { method: 'cash' as const } }
    await cashier.selling.exchange(cashier.seller, { ...step, from: [at(31)] })
    expect(await scanned()).toBe('replaced')
  })

  it('stays invalid after a refund when another customer on its order is moved', async () => {
    const { till, move, scanned } = await refundedAfterMove()
    const ends = grid(({ seatId }) => (['s1-1-1', 's1-1-10'].includes(seatId) ? undefined : null))
    await move(await publishPlan(till.halls, ends, { layoutId: 'ends' }))
    expect(await scanned()).toBe('given-up')
  })
})
