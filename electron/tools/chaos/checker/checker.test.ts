import { describe, expect, it } from 'vitest'
import type {
  AttemptOutcome,
  ChaosAttempt,
  ChaosHistory,
  HistoryStep,
  HistoryWrite,
  Subject,
} from '../history'
import { check } from '.'
import { livePlaces } from './orders'

/* Tests the checker on small made-up histories: a seat, a basket, an order. */

const place = (slot: number) => ({ eventId: 'gala', areaId: 'hall', slot })
const line = (slot: number, priceMinor = 1_000) => ({
  ...place(slot),
  ticketType: 'hall',
  priceType: 'adult',
  priceMinor,
})
const claimKey = (slot: number) => `claim:gala:hall:${String(slot).padStart(6, '0')}`
const put = (key: string, value: object, leaseId?: string): HistoryWrite => ({
  key,
  value: JSON.stringify(value),
  leaseId,
})
const gone = (key: string): HistoryWrite => ({ key, value: undefined, leaseId: undefined })

const ticketType = (priceMinor = 1_000) =>
  put('ticket:gala:hall', { state: 'on-sale', prices: [{ priceType: 'adult', priceMinor }] })
const basket = (basketId: string, slots: number[], stepId = 's1', leaseId = 'L1') =>
  put(`basket:T01:${basketId}`, { basketId, stepId, lines: slots.map(slot => line(slot)) }, leaseId)
const held = (slot: number, basketId: string, leaseId = 'L1') =>
  put(claimKey(slot), { state: 'hold', terminalId: 'T01', basketId }, leaseId)
const order = (orderId: string, slots: number[], more: object = {}) =>
  put(`order:${orderId}`, {
    orderId,
    status: 'sold',
    lines: slots.map(slot => line(slot)),
    refunds: [],
    operations: [],
    ...more,
  })
const sold = (slot: number, orderId: string) => put(claimKey(slot), { state: 'sale', orderId })

/** Builds consecutive revisions, starting at 2 and a tenth of a second apart. */
const steps = (...revisions: HistoryWrite[][]): HistoryStep[] =>
  revisions.map((changes, n) => ({ revision: n + 2, at: 1_000 + 100 * n, changes }))

let attempts = 0
const attempt = (
  subject: Subject,
  outcome: AttemptOutcome,
  [startedAt, endedAt]: [number, number?] = [0, 10_000],
  stepId?: string,
): ChaosAttempt => ({
  id: String(++attempts),
  terminalId: 'T01',
  operation: subject.does,
  subject,
  startedAt,
  endedAt,
  outcome,
  code: undefined,
  stepId,
})
const makes = (orderId: string): Subject => ({ does: 'make-order', orderId })

/** Returns the rules that a history breaks. The store's final state is derived from the revisions. */
function broken(seen: HistoryStep[], tried: ChaosAttempt[] = [], more: Partial<ChaosHistory> = {}): string[] {
  const finallyIs = new Map<string, string>()
  for (const { key, value } of seen.flatMap(({ changes }) => changes))
    if (value === undefined) finallyIs.delete(key)
    else finallyIs.set(key, value)
  const { violations } = check({
    steps: seen,
    forgotten: [],
    attempts: tried,
    finally: finallyIs,
    pictures: [],
    ...more,
  })
  return [...new Set(violations.map(({ rule }) => rule))]
}

const open = [held(1, 'b1'), basket('b1', [1])]
const commit = [sold(1, 'o1'), order('o1', [1]), gone('basket:T01:b1')]

describe('a slot', () => {
  it('goes from free to held to sold to free', () => {
    const refunded = [gone(claimKey(1)), order('o1', [1], { refunds: [{ lines: [place(1)] }] })]
    expect(broken(steps([ticketType()], open, commit, refunded))).toEqual([])
  })

  it('is released with its basket when its lease ends', () => {
    expect(broken(steps([ticketType()], open, [gone(claimKey(1)), gone('basket:T01:b1')]))).toEqual([])
  })

  it('is not taken from a basket without updating that basket', () => {
    const other = [held(1, 'b2'), basket('b2', [1])]
    expect(broken(steps([ticketType()], open, other))).toContain('owner-not-asked')
  })

  it('is not sold when it is already sold', () => {
    const again = [sold(1, 'o2'), order('o2', [1])]
    const rules = broken(steps([ticketType()], open, commit, again))
    expect(rules).toEqual(expect.arrayContaining(['owner-not-asked', 'two-orders']))
  })

  it('is not sold to two orders under two keys', () => {
    const again = [put('claim:gala:hall:900001', { state: 'sale', orderId: 'o2' }), order('o2', [1])]
    expect(broken(steps([ticketType()], open, commit, again))).toContain('two-orders')
  })

  it('does not go back from sold to held', () => {
    const back = [held(1, 'b2'), basket('b2', [1]), order('o1', [], { status: 'void' })]
    expect(broken(steps([ticketType()], open, commit, back))).toContain('no-such-step')
  })

  it('is not held without its basket, nor on another lease', () => {
    expect(broken(steps([ticketType()], [held(1, 'b1')]))).toContain('owner-not-written')
    expect(broken(steps([ticketType()], [held(1, 'b1', 'L2'), basket('b1', [1])]))).toContain('two-leases')
    expect(broken(steps([ticketType()], [held(1, 'b1'), basket('b1', [2])]))).toContain('owner-does-not-list')
  })

  it('is not left behind by its basket', () => {
    expect(broken(steps([ticketType()], open, [gone('basket:T01:b1')]))).toContain('left-behind')
  })

  it('moves to another basket, and to another lease with it', () => {
    const moved = (leaseId: string) => [
      held(1, 'b2', leaseId),
      basket('b2', [1], 's2', leaseId),
      gone('basket:T01:b1'),
    ]
    expect(broken(steps([ticketType()], open, moved('L2')))).toEqual([])
    expect(broken(steps([ticketType()], open, moved('L1')))).toEqual(['old-lease'])
  })

  it('is found in a group’s lines, which use the compact form', () => {
    const { slot, ...kind } = line(1)
    const group = { basketId: 'b1', stepId: 's1', lines: { kinds: [kind], rows: [[0, slot, 'Row 1']] } }
    expect(broken(steps([ticketType()], [held(1, 'b1'), put('basket:T01:b1', group, 'L1')]))).toEqual([])
  })

  it('is not reserved again after it was released', () => {
    const reserved = order('o1', [1], { status: 'reserved' })
    const released = [gone(claimKey(1)), order('o1', [1], { status: 'released' })]
    const held1 = put(claimKey(1), { state: 'reservation', orderId: 'o1' })
    const seen = [ticketType()]
    const first = [held1, reserved, gone('basket:T01:b1')]
    expect(broken(steps(seen, open, first, released))).toEqual([])
    expect(broken(steps(seen, open, first, released, [held1, reserved]))).toContain('order-went-back')
  })

  it('is not sold at an outdated price', () => {
    expect(broken(steps([ticketType()], [ticketType(2_000)], open))).toContain('sold-past-an-edit')
    expect(broken(steps([ticketType()], open, [ticketType(2_000)], commit))).toEqual([])
  })
})

describe('a season ticket', () => {
  const seasonPackage = (priceMinor = 1_501, isOnSale = true) =>
    put('package:season', { isOnSale, prices: [{ zone: 'hall', priceType: 'adult', priceMinor }] })
  const season = { packageId: 'season', holderId: 'h1', zone: 'hall', priceType: 'adult', singleMinor: 1_000 }
  const hold = (...shares: number[]) => {
    const lines = shares.map((share, slot) => ({ ...line(slot, share), season }))
    return [
      ...lines.map(({ slot }) => held(slot, 'b1')),
      put('basket:T01:b1', { basketId: 'b1', stepId: 's1', lines }, 'L1'),
    ]
  }

  it('shares the package’s price among its dates', () => {
    expect(broken(steps([ticketType(), seasonPackage()], hold(751, 750)))).toEqual([])
  })

  it.each([
    ['after a single price was edited', ticketType(2_000), hold(751, 750)],
    ['after the package’s price was edited', seasonPackage(1_600), hold(751, 750)],
    ['after the package was taken off sale', seasonPackage(1_501, false), hold(751, 750)],
    ['with shares that are out of proportion', ticketType(), hold(752, 749)],
    ['with shares that lose a cent', ticketType(), hold(750, 750)],
  ])('is not sold %s', (_, edit, sale) => {
    expect(broken(steps([ticketType(), seasonPackage()], [edit], sale))).toContain('sold-past-an-edit')
  })
})

describe('a reported outcome', () => {
  const sale = steps([ticketType()], open, commit)
  const nothing = steps([ticketType()], open)

  it('matches the store: a success is present, a failure is absent, and an unknown outcome may be either', () => {
    expect(broken(sale, [attempt(makes('o1'), 'ok')])).toEqual([])
    expect(broken(nothing, [attempt(makes('o1'), 'refused')])).toEqual([])
    for (const seen of [sale, nothing]) expect(broken(seen, [attempt(makes('o1'), 'unknown')])).toEqual([])
  })

  it('is violated by a success that is missing from the store', () => {
    expect(broken(nothing, [attempt(makes('o1'), 'ok')])).toEqual(['acknowledged-and-lost'])
  })

  it('is violated by a failure that is in the store', () => {
    expect(broken(sale, [attempt(makes('o1'), 'refused')])).toEqual(['told-no-and-done'])
  })

  it('is violated by an order that replaces its tombstone', () => {
    const buried = put('order:o1', { orderId: 'o1', status: 'abandoned' })
    const rules = broken(steps([ticketType()], open, [buried], commit), [attempt(makes('o1'), 'refused')])
    expect(rules).toEqual(expect.arrayContaining(['order-rose', 'told-no-and-done']))
  })

  it('is the last one reported, when an unknown outcome is followed by a definite one', () => {
    const silence = attempt(makes('o1'), 'unknown', [0, 2_000])
    expect(broken(sale, [silence, attempt(makes('o1'), 'ok', [2_000, 3_000])])).toEqual([])
    expect(broken(sale, [silence, attempt(makes('o1'), 'refused', [2_000, 3_000])])).toEqual([
      'told-no-and-done',
    ])
    const later = attempt(makes('o1'), 'unknown', [1_100])
    expect(broken(sale, [attempt(makes('o1'), 'refused', [0, 900]), later])).toEqual([])
  })

  it('identifies a basket change by the mark it left', () => {
    const changes: Subject = { does: 'change-basket', basketId: 'b1' }
    const seen = steps([ticketType()], open, [basket('b1', [1], 's2')], [basket('b1', [1], 's2')])
    expect(broken(seen, [attempt(changes, 'ok', [0, 10_000], 's2')])).toEqual([])
    expect(broken(seen, [attempt(changes, 'ok', [0, 10_000], 's3')])).toEqual(['acknowledged-and-lost'])
  })

  it('lets a late copy reopen a basket, provided it is gone at the end', () => {
    const opens: Subject = { does: 'open-basket', basketId: 'b1' }
    const over = [gone(claimKey(1)), gone('basket:T01:b1')]
    const opened = attempt(opens, 'ok', [0, 10_000])
    expect(broken(steps([ticketType()], open, over, open, over), [opened])).toEqual([])
    expect(broken(steps([ticketType()], open, over, open), [opened])).toContain('done-twice')
  })

  it('does not let a released basket reopen, unless another basket needs its lease', () => {
    const letsGo: Subject = { does: 'close-basket', basketId: 'b1' }
    const over = [gone(claimKey(1)), gone('basket:T01:b1')]
    const other = [held(2, 'b2'), basket('b2', [2])]
    const meanwhile = [put('order:o9', { orderId: 'o9', status: 'sold', lines: [] })]
    const tried = [attempt(letsGo, 'ok', [1_150, 1_210]), attempt(makes('o9'), 'ok', [1_250, 1_350])]
    const late = steps([ticketType()], open, over, meanwhile, open, over)
    expect(broken(late, tried)).toEqual(['let-go-and-opened-again'])
    expect(broken(steps([ticketType()], [...open, ...other], over, meanwhile, open, over), tried)).toEqual([])
    // Allowed: the basket reopens before the cashier is told that the places are released.
    expect(broken(steps([ticketType()], open, over, open, over, meanwhile), tried)).toEqual([])
  })

  it('may carry an earlier mark only for a drop of places that were already freed', () => {
    const changes: Subject = { does: 'change-basket', basketId: 'b1' }
    const seen = steps([ticketType()], open)
    const dropped = { ...attempt(changes, 'ok', [5_000, 6_000], 's1'), operation: 'drop' }
    expect(broken(seen, [dropped])).toEqual([])
    expect(broken(seen, [{ ...dropped, operation: 'add' }])).toEqual(['before-it-was-asked'])
  })

  it('may have taken effect long before a recovering terminal finds it', () => {
    const refund: Subject = { does: 'change-order', orderId: 'o1', operationId: 'p1' }
    const refunded = [order('o1', [1], { operations: ['p1'] })]
    const seen = steps([ticketType()], open, commit, refunded, [held(3, 'b3'), basket('b3', [3], 's3')])
    const held3 = attempt({ does: 'open-basket', basketId: 'b3' }, 'ok', [1_390, 1_410])
    const found = { ...attempt(refund, 'ok', [5_000, 6_000]), operation: 'recover' }
    expect(broken(seen, [held3, found])).toEqual([])
    expect(broken(seen, [held3, { ...found, operation: 'refund' }])).toEqual([
      'before-it-was-asked',
      'real-time-order',
    ])
  })

  it('may be repeated by a background job after recovery found it undone, unless a window asked for it', () => {
    const step: Subject = { does: 'change-order', orderId: 'o1', operationId: 'p1' }
    const seen = steps([ticketType()], open, commit, [order('o1', [1], { operations: ['p1'] })])
    const undone = { ...attempt(step, 'refused', [1_250, 1_260]), operation: 'recover' }
    expect(broken(seen, [undone])).toEqual([])
    expect(broken(seen, [attempt(step, 'unknown', [1_210, 1_220]), undone])).toEqual(['told-no-and-done'])
  })

  it('may carry an earlier mark that was observed late', () => {
    const changes: Subject = { does: 'change-basket', basketId: 'b1' }
    const freed = [gone(claimKey(2)), basket('b1', [1], 's2')]
    const other = [held(3, 'b3'), basket('b3', [3], 's3')]
    const both = [held(1, 'b1'), held(2, 'b1'), basket('b1', [1, 2])]
    const seen = steps([ticketType()], both, freed, other)
    const held3 = attempt({ does: 'open-basket', basketId: 'b3' }, 'ok', [1_080, 1_100])
    const dropped = { ...attempt(changes, 'ok', [1_150, 1_250], 's2'), operation: 'drop' }
    expect(broken(seen, [held3, dropped])).toEqual([])
    expect(broken(seen, [held3, { ...dropped, operation: 'add' }])).toEqual(['real-time-order'])
  })

  it('requires an operation to appear once in its order', () => {
    const collect: Subject = { does: 'change-order', orderId: 'o1', operationId: 'p1' }
    const collected = [order('o1', [1], { operations: ['p1'] })]
    expect(broken(steps([ticketType()], open, commit, collected), [attempt(collect, 'ok')])).toEqual([])
    const twice = [order('o1', [1])]
    expect(
      broken(steps([ticketType()], open, commit, collected, twice, collected), [attempt(collect, 'ok')]),
    ).toEqual(['operation-forgotten', 'done-twice'])
  })

  it('respects real-time order', () => {
    const seen = steps([ticketType()], [sold(1, 'o1'), order('o1', [1])], [sold(2, 'o2'), order('o2', [2])])
    const first = attempt(makes('o1'), 'ok', [1_050, 1_150])
    expect(broken(seen, [first, attempt(makes('o2'), 'ok', [1_160, 1_300])])).toEqual([])
    const early = attempt(makes('o2'), 'ok', [0, 900])
    expect(broken(seen, [attempt(makes('o1'), 'ok', [950, 1_150]), early])).toEqual(['real-time-order'])
    expect(broken(seen, [attempt(makes('o1'), 'ok', [1_500, 1_600])])).toEqual(['before-it-was-asked'])
  })

  it('is a result or a refusal, never an exception', () => {
    expect(broken(nothing, [attempt(makes('o1'), 'broken')])).toEqual(['threw'])
  })
})

it('reports a store that has lost confirmed writes', () => {
  const orderId = '0190a000-0000-7000-8000-000000000002'
  const sale = { revision: 4, at: 1_200, changes: [sold(1, orderId), order(orderId, [1])] }
  const told = attempt(makes(orderId), 'ok', [1_150, 1_250])
  const rules = broken(steps([ticketType()], open), [told], { forgotten: [sale] })
  expect(rules).toEqual(['acknowledged-and-lost', 'confirmed-and-gone'])
})

describe('a violation', () => {
  it('lists its keys, their revisions, and the attempts that involve them', () => {
    const orderId = '0190a000-0000-7000-8000-000000000001'
    const seen = steps([ticketType()], open, [sold(1, orderId), order(orderId, [1]), gone('basket:T01:b1')])
    const tried = [attempt(makes(orderId), 'refused', [1_150, 1_300])]
    const { violations } = check({
      steps: seen,
      forgotten: [],
      attempts: tried,
      finally: new Map(),
      pictures: [],
    })
    const [toldNo] = violations.filter(({ rule }) => rule === 'told-no-and-done')
    const by = tried[0]?.id
    expect(toldNo?.about).toContain(`order ${orderId} (make-order by ${by}: refused; done at 4)`)
    expect(toldNo?.trail).toEqual([
      `150 ms: ${by} begins “make-order”`,
      `200 ms: at 4 order:${orderId} is sold, places hall 1`,
      `300 ms: ${by} is told refused on “make-order”`,
    ])
  })
})

describe('the final state', () => {
  const seen = steps([ticketType()], open)
  const picture = {
    terminalId: 'T01',
    revision: 3,
    claims: new Map([[claimKey(1), 'h']]),
    baskets: new Map([['basket:T01:b1', 3]]),
  }

  it('is the same for the observer, the store and the tills', () => {
    expect(broken(seen, [], { pictures: [picture] })).toEqual([])
    expect(broken(seen, [], { finally: new Map() })).toEqual(['witness-differs'])
    expect(broken(seen, [], { pictures: [{ ...picture, claims: new Map() }] })).toEqual(['replica-differs'])
    expect(broken(seen, [], { pictures: [{ ...picture, revision: 2 }] })).toEqual(['replica-differs'])
  })
})

it('lets an order keep a place that it returned and bought again', () => {
  const refunds = [{ lines: [place(1)] }]
  const bought = [line(1), line(2), line(1)]
  expect(livePlaces({ status: 'sold', lines: bought, refunds })).toEqual([claimKey(2), claimKey(1)])
  expect(livePlaces({ status: 'sold', lines: bought.slice(0, 2), refunds })).toEqual([claimKey(2)])
})
