import fc from 'fast-check'
import { expect, it } from 'vitest'
import type { TicketLine } from '#shared/orders/order'
import type { Compare } from '../../../cluster/etcd/model'
import { fits, present, put, remove } from '../../../cluster/etcd/txn'
import { claimKey } from '../../../data/keyspace'
import { oneOf } from './best-transaction'

const seat = (slot: number) => ({ eventId: 'e', areaId: 'a', slot }) as TicketLine

/** Builds a hold on one of these sets of seats. The basket contains `held`, and releases any seats that it does not keep. */
function holdOf(alternatives: number[][], held: number[], others: number) {
  const mine = held.map(seat)
  const keys = Array.from({ length: others }, (_, n) => `k${n}`)
  const compare: Compare[] = keys.map(present)
  return oneOf({
    needs: line => [line],
    alternatives: alternatives.map(slots => slots.map(seat)),
    compare,
    reads: keys,
    mine,
    write: lines => [
      ...lines.map(line => put(claimKey(line), '')),
      ...mine
        .filter(({ slot }) => !lines.some(line => line.slot === slot))
        .map(place => remove(claimKey(place))),
      put('basket', ''),
    ],
  })
}

const seatsOf = (count: number) =>
  fc.uniqueArray(fc.integer({ min: 0, max: 400 }), { minLength: count, maxLength: count })

/** The first set keeps the basket's seats, as when one more adult is added next to them; the other sets can be anywhere. */
const requests = fc
  .record({
    count: fc.integer({ min: 1, max: 40 }),
    kept: fc.integer({ min: 0, max: 40 }),
    sets: fc.integer({ min: 1, max: 24 }),
  })
  .chain(({ count, kept, sets }) =>
    fc.record({
      first: seatsOf(count),
      held: fc.constant(Math.min(kept, count)),
      rest: fc.array(seatsOf(count), { minLength: sets - 1, maxLength: sets - 1 }),
      others: fc.integer({ min: 1, max: 12 }),
    }),
  )

it('never exceeds etcd’s transaction limit, for any basket and alternatives', () => {
  fc.assert(
    fc.property(requests, ({ first, held, rest, others }) =>
      fits(holdOf([first, ...rest], first.slice(0, held), others).txn),
    ),
    { numRuns: 1_000 },
  )
})

it('still offers many alternatives when the first set needs one new seat and each of the others needs four', () => {
  const rest = Array.from({ length: 23 }, (_, n) => [0, 1, 2, 3].map(k => 10 * (n + 1) + k))
  const { txn, asked } = holdOf([[1, 2, 3, 4], ...rest], [1, 2, 3], 3)
  expect(fits(txn)).toBe(true)
  expect(asked.length).toBeGreaterThan(30)
})
