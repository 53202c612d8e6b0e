import { expect, it } from 'vitest'
import { createWaitingRoom } from './waiting-room'

interface Visitor {
  device: string
  seats: number
}

/** A performance with a share of 100 seats. Visitors take their seats as soon as they may. */
function openRoom() {
  const shop = { nowMs: 0, left: 600, working: 0, tick: () => {} }
  const clock = {
    now: () => shop.nowMs,
    monotonic: () => shop.nowMs,
    after(_: number, callback: () => void) {
      shop.tick = callback
      return () => {}
    },
  }
  const counts = (seats: number) => new Map(seats > 0 ? [['gala', seats]] : [])
  const room = createWaitingRoom<Visitor>(clock, {
    basketOf: ({ seats }) => counts(seats),
    unpaidOf: () => [],
    shareOf: () => 100,
    leftOf: () => shop.left,
    basketAtMost: () => 10,
    working: () => shop.working,
  })
  function ask(visitor: Visitor, seats: number): number | undefined {
    const position = room.ask(visitor, counts(seats))
    if (position) return position
    visitor.seats = seats
    room.endPass(visitor)
    return undefined
  }
  function pass(ms: number): void {
    shop.nowMs += ms
    shop.tick()
  }
  let arrivals = 0
  /** A visitor who arrives a tenth of a second after the previous one. */
  function arrive(seats: number, device = `address ${arrivals++}`) {
    pass(100)
    const visitor = { device, seats: 0 }
    ask(visitor, seats)
    return visitor
  }
  return { shop, room, ask, pass, arrive }
}

const many = <T>(length: number, make: () => T): T[] => Array.from({ length }, make)
const seatsOf = (visitors: readonly Visitor[]) => visitors.reduce((sum, { seats }) => sum + seats, 0)

it('admits visitors in order of arrival, and does not let a small party overtake a large one', () => {
  const { ask, pass, arrive } = openRoom()
  const [leaving = arrive(0)] = many(10, () => arrive(10))
  const [large, small] = [arrive(8), arrive(2)]
  ask(leaving, 5)
  pass(100)
  expect([ask(small, 2), ask(large, 8)]).toEqual([2, 1])
  ask(leaving, 0)
  pass(100)
  expect([ask(small, 2), ask(large, 8)]).toEqual([undefined, undefined])
})

it('leaves seats for everybody else, however many baskets four addresses open', () => {
  const { arrive } = openRoom()
  const greedy = ['a', 'b', 'c', 'd'].flatMap(device => many(4, () => arrive(10, device)))
  expect(seatsOf(greedy)).toBe(90)
  expect(arrive(2).seats).toBe(2)
})

it('lets a crowd behind one address in, thirty pairs at a time', () => {
  const { ask, pass, arrive } = openRoom()
  const crowd = many(40, () => arrive(2, 'school'))
  expect(seatsOf(crowd)).toBe(60)
  for (const visitor of crowd.slice(0, 10)) ask(visitor, 0)
  pass(100)
  expect(crowd.slice(30).map(visitor => ask(visitor, 2))).toEqual(many(10, () => undefined))
})

it('admits twenty visitors a second', () => {
  const { ask, pass } = openRoom()
  const crowd = Array.from({ length: 50 }, (_, n) => ({ device: `address ${n}`, seats: 0 }))
  const admitted = () => crowd.filter(visitor => !ask(visitor, 1)).length
  expect(admitted()).toBe(20)
  many(5, () => pass(100))
  expect(admitted()).toBe(30)
})

it('admits nobody while the till is behind with its work', () => {
  const { shop, ask, pass, arrive } = openRoom()
  shop.working = 8
  const [first, second] = [arrive(2), arrive(2)]
  expect(seatsOf([first, second])).toBe(0)
  shop.working = 7
  pass(100)
  shop.working = 8
  expect([ask(first, 2), ask(second, 2)]).toEqual([undefined, 1])
})

it('lets others pass a visitor who is away, but keeps that visitor’s place', () => {
  const { ask, pass, arrive } = openRoom()
  const [leaving = arrive(0)] = many(10, () => arrive(10))
  const away = arrive(10)
  pass(10_000)
  const [next, last] = [arrive(10), arrive(10)]
  ask(leaving, 0)
  pass(100)
  expect([ask(next, 10), ask(last, 10), ask(away, 10)]).toEqual([undefined, 2, 1])
})

it('stops the wait when the performance has sold out', async () => {
  const { shop, room, pass, arrive } = openRoom()
  many(10, () => arrive(10))
  const late = arrive(2)
  shop.left = 0
  pass(100)
  expect(await room.wait(late, undefined)).toBeUndefined()
})
