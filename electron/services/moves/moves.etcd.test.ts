import { describe, expect, it } from 'vitest'
import { newId } from '#shared/base/ids'
import { unpackPlan } from '#shared/halls/packed'
import type { HallPlan, PlanSeat } from '#shared/halls/plan'
import { gridPlan } from '#shared/testing/grid-plan'
import { checkFigures } from '../../checks/report-check'
import { put } from '../../cluster/etcd/txn'
import { keyspace } from '../../data/keyspace'
import { publishPlan } from '../../tools/testing/halls'
import { quietLog as log } from '../../tools/testing/log'
import { asProposed } from '../../tools/testing/moving'
import {
  at,
  eventId,
  grid,
  hold,
  movingVenue,
  only,
  refund,
  rowOf,
  sell,
  ticketMinor,
  withoutRows,
} from '../../tools/testing/moving-venue'
import { inDays } from '../../tools/testing/performances'
import { refusedWith } from '../../tools/testing/refused'
import { cash, held, newSale } from '../../tools/testing/terminal'
import { smallVenue } from '../../tools/testing/venue'

const { venue, open, orderOf, slotsOf, claims } = movingVenue()
const revisionOf = async (key: string) => (await venue.keys.get(key))?.modRevision

describe('a move', () => {
  it('reseats customers whose seats are removed, and writes nothing for seats that stay or only change zone', async () => {
    const { cashier, move, preview } = await open(
      grid(seat => (rowOf(seat) === 1 ? null : rowOf(seat) === 4 ? { zone: 'b' } : undefined)),
    )
    const [front, middle, back] = [
      await sell(cashier, 0, 1),
      await sell(cashier, 25),
      await sell(cashier, 35),
    ]
    const keys = [`order:${middle}`, `order:${back}`, 'claim:hamlet:s1:000025']
    const written = await Promise.all(keys.map(revisionOf))
    expect(await preview()).toMatchObject({
      seats: { stay: 30, vanish: 10, added: 0 },
      tickets: { stay: 2, relabelled: 0, displaced: 2 },
      unsold: ['Back'],
      obstacles: [],
    })
    await move()
    expect(await orderOf(front)).toMatchObject({
      totalMinor: 2 * ticketMinor,
      lines: [{ placeLabel: 'Row 2, seat 1' }, { placeLabel: 'Row 2, seat 2' }],
      steps: [{ action: 'seats-moved' }],
    })
    expect(await Promise.all(keys.map(revisionOf))).toEqual(written)
    await refusedWith('NOT_FOUND', hold(cashier, 5))
  })

  it('updates the order when its seat only gets a new label or door', async () => {
    const { till, cashier, move } = await open(
      grid(only({ 's1-1-1': { label: '101' }, 's1-1-2': { door: '2' } })),
    )
    const orderId = await sell(cashier, 0, 1, 2)
    await move()
    expect((await orderOf(orderId)).lines).toMatchObject([
      { slot: 0, placeLabel: 'Row 1, seat 101' },
      { door: '2' },
      {},
    ])
    expect((await till.moves.guests({ eventId })).guests[0]?.tickets.map(({ isOwed }) => isOwed)).toEqual([
      true,
      true,
    ])
  })

  it('lifts the blocks on removed seats, applies the plan’s held-back seats, and proposes none of them', async () => {
    const before = grid(only({ 's1-4-1': { heldFor: 'press' } }))
    const after = grid(
      only({
        's1-1-1': null,
        's1-1-10': null,
        's1-1-2': { heldFor: 'house' },
        's1-3-1': { heldFor: 'house' },
      }),
    )
    const { till, cashier, move } = await open(after, before)
    const ranges = [9, 15].map(slot => ({ areaId: 's1', first: slot, last: slot }))
    await till.selling.blocks.block(till.seller, {
      operationId: newId(),
      eventId,
      ranges,
      kind: 'kill',
      reason: '',
    })
    await sell(cashier, 0)
    await sell(cashier, 20)
    await move()
    expect(await claims()).toEqual({ 1: 'house', 10: 'sale', 15: 'kill', 20: 'sale' })
  })

  it('adds, resizes and removes standing areas, and refuses one that is too small for its tickets', async () => {
    const floor = (areaId: string, capacity: number) => ({
      areaId,
      name: areaId,
      capacity,
      points: [[0, 20]] as [number, number][],
    })
    const withFloors = (...standing: HallPlan['standing']) => ({ ...grid(), standing })
    const { till, cashier, move, preview } = await open(
      withFloors(floor('yard', 3), floor('roof', 5)),
      withFloors(floor('yard', 50), floor('bar', 5)),
    )
    const wanted = [{ pick: 'any' as const, eventId, count: 3, ticketType: 'yard', priceType: 'adult' }]
    await cashier.selling.sellAtOnce(cashier.seller, {
      orderId: newId(),
      wanted,
      expectedMinor: 60_00,
      payments: cash(60_00),
    })
    const tiny = await publishPlan(till.halls, withFloors(floor('yard', 2)), { layoutId: 'tiny' })
    expect(await refusedWith('NOT_MOVED', move(tiny))).toEqual({
      kind: 'standing',
      count: 3,
      names: ['yard'],
    })
    expect(await preview()).toMatchObject({
      standing: [
        { name: 'bar', to: 0 },
        { name: 'yard', from: 50, to: 3 },
        { name: 'roof', from: 0, to: 5 },
      ],
      unsold: ['roof'],
    })
    await move()
    await refusedWith('SOLD_OUT', cashier.selling.hold(cashier.seller, { ...newSale(), wanted }))
    expect([...(cashier.replica.state.inventories.get(eventId)?.ticketTypes.keys() ?? [])]).toEqual([
      'front',
      'yard',
    ])
  })

  it('moves a customer when a sold wheelchair space is placed over their seat', async () => {
    const wheelchair = (more: Partial<PlanSeat>) => grid(only({ 's1-1-1': { kind: 'wheelchair', ...more } }))
    const { cashier, move } = await open(wheelchair({ insteadOf: ['s1-1-2'] }), wheelchair({}))
    const [first, second] = [await sell(cashier, 0), await sell(cashier, 1)]
    await move()
    expect([await slotsOf(first), await slotsOf(second)]).toEqual([[0], [2]])
  })

  it('handles an event created before halls had plans', async () => {
    const till = await venue.start()
    const { basket: _, ...sale } = await held(till, 0, 15)
    await till.selling.commit(till.seller, { ...sale, payments: cash(80_00) })
    const loose = unpackPlan((await till.halls.readLoose(undefined)).pieces)
    const sections = loose.sections.map(section => ({ ...section, rows: section.rows.slice(1) }))
    const plan = await publishPlan(till.halls, { ...loose, sections })
    expect((await till.moves.candidates({ plan })).candidates).toMatchObject([
      { eventId: smallVenue.eventId },
    ])
    const asked = { eventId: smallVenue.eventId, plan }
    const choices = asProposed(await till.moves.preview({ ...asked, choices: [] }))
    await till.moves.move(till.seller, { ...asked, choices, operationId: newId() })
    expect(await slotsOf(sale.orderId)).toEqual([10, 15])
    expect(await till.moves.candidates({ plan })).toMatchObject({ candidates: [], owing: [{ tickets: 1 }] })
  })

  it('keeps a section closed if such an event did not sell it', async () => {
    const [stalls] = (await venue.all(keyspace.section.prefix())).map(kv => keyspace.section.read(kv))
    if (!stalls) throw new Error('The small house has a section')
    const rows = stalls.rows.map(row => ({
      ...row,
      seats: row.seats.map(one => ({ ...one, y: one.y + 20 })),
    }))
    const balcony = keyspace.section.encode({ ...stalls, sectionId: 'balcony', name: 'Balcony', rows })
    await venue.keys.txn({
      compare: [],
      success: [put(keyspace.section.key(stalls.venueId, 'balcony'), balcony)],
    })
    const till = await venue.start()
    const loose = unpackPlan((await till.halls.readLoose(undefined)).pieces)
    for (const layoutId of ['usual', 'pit']) {
      const plan = await publishPlan(till.halls, loose, { layoutId })
      await till.moves.move(till.seller, {
        eventId: smallVenue.eventId,
        plan,
        choices: [],
        operationId: newId(),
      })
      expect(await venue.keys.get(keyspace.area.key(smallVenue.eventId, 'balcony'))).toBeUndefined()
    }
  })

  it("is refused when a group's order would grow too large to be paid afterwards", async () => {
    const named = (name: string) => {
      const plan = gridPlan({ rows: 40, seats: 50 })
      return { ...plan, sections: plan.sections.map(one => ({ ...one, name: name.repeat(70) })) }
    }
    const { cashier, move } = await open(named('左'), named('右'))
    const sale = newSale()
    const ticket = { eventId, areaId: 's1', ticketType: 'front', priceType: 'adult' }
    for (let first = 0; first < 2_000; first += 100) {
      const wanted = Array.from({ length: 100 }, (_, n) => ({
        pick: 'slot' as const,
        ...ticket,
        slot: first + n,
      }))
      await cashier.selling.hold(cashier.seller, { ...sale, wanted })
    }
    await cashier.selling.reserve(cashier.seller, { ...sale, until: inDays(0.5) })
    expect(await refusedWith('NOT_MOVED', move())).toMatchObject({ kind: 'too-many' })
  })

  it('is refused when there is no seat left for a customer', async () => {
    const { cashier, move, preview } = await open(grid(withoutRows(1), 2), grid(undefined, 2))
    await sell(cashier, 10, 11, 12, 13, 14, 15, 16, 17, 18)
    await sell(cashier, 0, 1)
    expect((await preview()).obstacles).toEqual([{ kind: 'no-seats', count: 2, names: ['T02-000002'] }])
    await refusedWith('NOT_MOVED', move())
  })

  it('keeps all report figures correct, including for tickets obtained in an exchange', async () => {
    const { cashier, move } = await open(grid(withoutRows(1)))
    const { selling, seller } = cashier
    const orderId = await sell(cashier, 30, 31, 5)
    const { basketId } = await hold(cashier, 0)
    const exchange = {
      orderId,
      operationId: newId(),
      basketId,
      payments: [],
      to: { method: 'cash' as const },
    }
    await selling.exchange(seller, { ...exchange, from: [at(30)] })
    await refund(cashier, orderId, 5)
    await move()
    await refund(cashier, orderId, 10)
    expect((await orderOf(orderId)).exchanges?.[0]?.to).toEqual([at(10)])
    expect((await checkFigures(venue.keys, log)).differences).toEqual([])
  })
})
