import { expect, it } from 'vitest'
import type { Closing } from '#shared/drawers/report'
import type { Shift } from '#shared/drawers/shift'
import { floatsLeft, type ReconciliationDay, strayCashOf, totalsOf } from './figures'
import { findingsOf } from './findings'

const approved = { at: '2026-11-21T09:00:00Z', by: 'ana' }
const shift = (overrides: object = {}) =>
  ({ number: 2, drawer: 1, day: '2026-11-20', currency: 'EUR', ...overrides }) as Shift

/** A shift with a float of 100.00 that took 40.00 in cash and 25.00 by card. */
function closing({ cash = 140_00, machine = 25_00, ...own }: Record<string, unknown> = {}) {
  const counts = [
    {
      at: '2026-11-20T21:00:00Z',
      cash: { EUR: cash },
      cardMachines: [{ terminalId: 'T01', amountMinor: machine }],
    },
  ]
  const money = [
    { method: 'cash', amountMinor: 40_00 },
    { method: 'card', amountMinor: 25_00 },
  ]
  const report = { sections: [{ currency: 'EUR', money, expectedMinor: 140_00 }] }
  return { z: 7, shift: shift({ counts }), report, rest: { EUR: 100_00 }, ...own } as unknown as Closing
}
const taken = (method: string, amountMinor: number, overrides: object = {}) => ({
  shift: 2,
  terminalId: 'T01',
  till: 'Foyer',
  method,
  amountMinor,
  ...overrides,
})
const [inCash, byCard] = [taken('cash', 40_00), taken('card', 25_00)]
const day = (overrides: Partial<ReconciliationDay>): ReconciliationDay => ({
  day: '2026-11-20',
  isOver: true,
  currency: 'EUR',
  unclosed: [],
  movements: [],
  safe: { atEndMinor: 0, nowMinor: 0, differenceMinor: 0 },
  closings: [closing({ approved })],
  taken: [inCash, byCard],
  ...overrides,
})
const found = (overrides: Partial<ReconciliationDay>) => findingsOf(day(overrides))

it('reports a day as balanced once its shifts add up and are approved', () => {
  expect(found({ closings: [closing()] })).toEqual([{ is: 'unapproved', of: 1 }])
  expect(found({ taken: [inCash, byCard, taken('transfer', 9_00, { shift: undefined })] })).toEqual([
    { is: 'right' },
  ])
  expect(found({ closings: [], taken: [] })).toEqual([{ is: 'empty' }])
})

it('does not call a day balanced while a shift with another date may belong to it', () => {
  const ahead = { number: 3, drawer: 2, day: '2026-12-20' }
  expect(found({ misdated: [ahead] })).toEqual([{ is: 'misdated', of: 2, day: ahead.day, path: '/drawer/2' }])
  expect(found({ misdated: [{ ...ahead, z: 8 }] })).toEqual([
    { is: 'misdatedReport', of: 8, day: ahead.day, path: '/drawer/closed/2026-12-20/3/2' },
  ])
})

it('reports a cash difference, even after approval', () => {
  expect(found({ closings: [closing({ cash: 135_00 })] })[0]).toMatchObject({
    is: 'difference',
    of: 7,
    minor: -5_00,
  })
  expect(found({ closings: [closing({ cash: 141_00, approved })] })).toMatchObject([
    { is: 'accepted', minor: 1_00 },
  ])
})

it('does not blame the cashier for a shift restored from a backup', () => {
  const restoredWithout = ['T01']
  expect(found({ unclosed: [shift({ restoredWithout })] })).toMatchObject([{ is: 'reopened', of: 1 }])
  const short = closing({ cash: 120_00 })
  expect(found({ closings: [{ ...short, shift: { ...short.shift, restoredWithout } }] })).toMatchObject([
    { is: 'restoredDifference', of: 7, minor: -20_00 },
    { is: 'unapproved' },
    { is: 'restored', of: 7 },
  ])
})

it('explains a difference by the sales recovered from an absent till since the closing', () => {
  const over = closing({ cash: 198_00, approved })
  const closings = [{ ...over, shift: { ...over.shift, restoredWithout: ['T02'] } }]
  const back = { closings, taken: [inCash, byCard, taken('cash', 58_00), taken('gift', 5_00)] }
  expect(found(back)).toEqual([{ is: 'right' }, { is: 'recovered', of: 7, minor: 63_00 }])
  expect(totalsOf(day(back)).differenceMinor).toBe(0)
  // The difference had been corrected before the till came back.
  const movements = [
    { kind: 'correction-out', amountMinor: 58_00, currency: 'EUR', corrects: shift() },
  ] as never
  expect(totalsOf(day({ ...back, movements })).differenceMinor).toBe(-58_00)
})

it('counts an incomplete shift as still to be closed', () => {
  const unclosed = [shift({ restoredWithout: ['T01'] }), shift({ drawer: 4 })]
  expect(found({ unclosed, isOver: false })).toContainEqual({ is: 'going', of: 2 })
})

it('reports a difference in the safe on the day it was counted', () => {
  const safe = { atEndMinor: 0, nowMinor: 0, differenceMinor: -50_00 }
  expect(found({ safe })).toEqual([{ is: 'safe', minor: -50_00 }])
})

it('lists an unclosed shift first, even a week later, but treats today’s as in progress', () => {
  const unclosed = [shift({ drawer: 3, day: '2026-11-13' }), shift({ drawer: 4 })]
  expect(found({ unclosed, isOver: false })).toEqual([
    { is: 'unclosed', of: 3, day: '2026-11-13', path: '/drawer/3' },
    { is: 'going', of: 1 },
  ])
  expect(found({ unclosed }).map(({ is }) => is)).toEqual(['unclosed', 'unclosed'])
})

it('compares a card machine with all of its till’s card payments, including those outside a shift', () => {
  const byTelephone = taken('card', 10_00, { shift: undefined })
  expect(found({ taken: [inCash, byCard, byTelephone] })).toEqual([
    { is: 'machine', of: 'Foyer', minor: -10_00 },
  ])
})

it('compares a card machine with the orders up to its count, and reports later payments separately', () => {
  const cardPayments = [
    { terminalId: 'T01', at: '2026-11-20T20:00:00.000Z', amountMinor: 25_00 },
    { terminalId: 'T01', at: '2026-11-20T21:00:00.500Z', amountMinor: -9_00 },
    { terminalId: 'T02', at: '2026-11-20T22:00:00.000Z', amountMinor: 4_00 },
  ]
  const paidBack = { cardPayments, taken: [inCash, byCard, taken('card', -9_00, { shift: undefined })] }
  const countedAs = (machine: number) => found({ ...paidBack, closings: [closing({ machine, approved })] })
  const later = { is: 'afterCount', of: 'Foyer', minor: -9_00 }
  expect(countedAs(25_00)).toEqual([{ is: 'right' }, later])
  expect(countedAs(27_00)).toEqual([{ is: 'machine', of: 'Foyer', minor: 2_00 }, later])
  // The machine made the refund before the count, but the till recorded it afterwards.
  expect(countedAs(16_00)).toEqual([{ is: 'right' }])
})

it('compares an integrated card terminal’s end-of-day totals with its till’s card payments', () => {
  const end = { day: '2026-11-20', terminalId: 'T02', deviceId: '1', at: '', by: 'mia', currency: 'EUR' }
  const cardDays = [10_00, 5_00].map(minor => ({ ...end, tillMinor: minor, totalMinor: minor }))
  const there = taken('card', 18_00, { shift: undefined, terminalId: 'T02', till: 'Door' })
  expect(found({ taken: [inCash, byCard, there], cardDays })).toEqual([
    { is: 'machine', of: 'Door', minor: -3_00 },
  ])
})

it('distinguishes a Z report that disagrees with its orders from a payment that was corrected later', () => {
  expect(found({ taken: [byCard] })).toEqual([{ is: 'disagrees', of: 7, minor: -40_00 }])
  // The 40.00 sale recorded as cash was paid by card, so the count was short.
  const rebooked = {
    closings: [closing({ cash: 100_00, machine: 65_00, approved })],
    taken: [taken('card', 65_00)],
  }
  expect(found(rebooked)).toEqual([{ is: 'right' }, { is: 'rebooked', of: 7, minor: 40_00 }])
  expect(totalsOf(day(rebooked)).differenceMinor).toBe(0)
})

it('does not report a day as balanced if its cash was not counted', () => {
  const loose = taken('cash', 12_00, { shift: undefined })
  expect(found({ closings: [], taken: [loose] })).toEqual([{ is: 'uncounted', minor: 12_00 }])
})

it('takes tomorrow’s float from a tray’s last shift', () => {
  expect(floatsLeft(day({ closings: [closing({ z: 9, rest: { EUR: 80_00 } }), closing()] }))).toEqual([
    [1, 80_00],
  ])
})

it('reports no float for a tray that is back in use', () => {
  expect(floatsLeft(day({ unclosed: [shift({ number: 3 })] }))).toEqual([])
})

it('does not report a day as balanced while a card payment is pending', () => {
  expect(found({ openCards: ['T01-000007'] })).toEqual([{ is: 'card', of: 'T01-000007' }])
})

it('reports a correction and the remaining difference', () => {
  const movement = {
    kind: 'correction-in',
    amountMinor: 3_00,
    currency: 'EUR',
    to: { drawer: 0 },
    corrects: shift(),
  }
  expect(
    found({ closings: [closing({ cash: 135_00, approved })], movements: [movement] as never }),
  ).toMatchObject([
    { is: 'accepted', of: 7, minor: -2_00 },
    { is: 'corrected', of: 7, minor: 3_00 },
  ])
})

it('does not report a day as balanced if cash handled outside a shift nets to zero', () => {
  expect(found({ closings: [], taken: [taken('cash', 0, { shift: undefined })] })).toMatchObject([
    { is: 'balanced' },
  ])
})

it('includes the safe’s difference in the total until it is corrected', () => {
  const safe = { atEndMinor: 0, nowMinor: 0, differenceMinor: -10_00 }
  expect(totalsOf(day({ safe })).differenceMinor).toBe(-10_00)
  const corrects = shift({ number: 1, drawer: 0 })
  const movements = [{ kind: 'correction-in', amountMinor: 10_00, to: { drawer: 0 }, corrects }] as never
  expect(totalsOf(day({ safe, movements })).differenceMinor).toBe(0)
  expect(found({ safe, movements })).toEqual([{ is: 'right' }, { is: 'safeCorrected', minor: 10_00 }])
})

it('does not claim that everything adds up when there is an approved difference', () => {
  const other = closing({ z: 8, shift: shift({ number: 3, counts: [] }), report: { sections: [] } })
  const closings = [closing({ cash: 135_00, approved }), other]
  expect(found({ closings }).map(({ is }) => is)).toEqual(['waiting', 'accepted'])
})

it('warns when a payment correction has increased an approved shift’s difference', () => {
  // The 25.00 card sale is now recorded as cash, but that cash was not in the drawer at the count.
  const closings = [closing({ approved })]
  expect(found({ closings, taken: [taken('cash', 65_00)] })[0]).toMatchObject({
    is: 'raised',
    of: 7,
    minor: -25_00,
  })
})

it('warns when a correction made after approval has increased the difference', () => {
  const out = { kind: 'correction-out', amountMinor: 3_00, currency: 'EUR', corrects: shift() }
  const foundWith = (at: string) => found({ movements: [{ ...out, at }] as never })[0]
  expect(foundWith('2026-11-21T08:00:00Z')).toMatchObject({ is: 'accepted', minor: -3_00 })
  expect(foundWith('2026-11-21T10:00:00Z')).toMatchObject({ is: 'raised', minor: -3_00 })
  // This also applies when a payment correction has explained a larger difference.
  const rebooked = { closings: [closing({ cash: 100_00, approved })], taken: [taken('card', 65_00)] }
  const movements = [{ ...out, at: '2026-11-21T10:00:00Z' }] as never
  expect(found({ ...rebooked, movements })[0]).toMatchObject({ is: 'raised', minor: -3_00 })
})

it.each([
  { tills: ['T02'] },
  { sales: ['T02-000004'] },
  { conflicts: 1 },
  { skippedZ: [{ from: 6, to: 6 }] },
  { skippedMovements: [{ from: 2, to: 3 }] },
  { lostTills: ['T01'] },
  { strayCash: [{ shift: 3, amountMinor: 60_00, currency: 'EUR' }] },
])('does not claim that everything adds up when a restore has left %j unresolved', open => {
  const leftOpen = { tills: [], sales: [], conflicts: 0, skippedZ: [], strayCash: [], ...open }
  expect(found({ leftOpen })).toEqual([])
  expect(found({ leftOpen, closings: [closing()] })).toEqual([{ is: 'waiting', of: 1 }])
})

it('finds cash whose shift is neither open nor closed', () => {
  const all = [inCash, ...[3, 3, 4, undefined].map(shift => taken('cash', 30_00, { shift }))]
  expect(strayCashOf(day({ taken: all, unclosed: [shift({ number: 4 })] }))).toEqual([
    { shift: 3, amountMinor: 60_00, currency: 'EUR' },
  ])
})

it('does not report cash as uncounted once it has been posted to a drawer', () => {
  const movements = [
    { takenAt: 'T01', currency: 'EUR', amountMinor: 9_00, to: shift() },
  ] as unknown as ReconciliationDay['movements']
  const withLoose = (minor: number) =>
    found({ movements, taken: [inCash, byCard, taken('cash', minor, { shift: undefined })] })
  expect(withLoose(9_00)).toEqual([{ is: 'right' }])
  expect(withLoose(12_00)).toEqual([{ is: 'uncounted', minor: 3_00 }])
})

it('finds no difference for a card terminal that was used at two tills', () => {
  const own = closing({ approved, machine: 55_00 })
  for (const count of own.shift.counts) count.cardsElsewhere = { T01: { till: 'T02', amountMinor: 30_00 } }
  expect(found({ closings: [own] })).toEqual([{ is: 'right' }, { is: 'carried', of: 'Foyer', minor: 30_00 }])
})

it('does not count gift card payments or agency refunds as money received', () => {
  const totals = totalsOf(
    day({ taken: [taken('cash', 50_00), taken('gift', 44_00), taken('agency', -18_00)] }),
  )
  expect(totals).toMatchObject({ allMinor: 50_00, giftMinor: 44_00, agencyMinor: -18_00 })
})

it('leaves Stripe’s payments out of the comparison with a card machine', () => {
  const online = taken('card', 10_00, { shift: undefined })
  const stripe = [{ terminalId: 'T01', amountMinor: 10_00 }]
  expect(found({ taken: [inCash, byCard, online], stripe })).toEqual([{ is: 'right' }])
})
