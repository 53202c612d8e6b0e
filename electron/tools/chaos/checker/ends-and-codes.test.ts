import { describe, expect, it } from 'vitest'
import type { HistoryStep, HistoryWrite } from '../history'
import { Cancelled } from './cancelled'
import { codeViolations } from './codes'
import { Ends } from './ends'
import { planViolations } from './plans'
import { applied, type ChaosKeyspace, type ChaosViolation } from './world'

/* Uses small made-up histories to test the checks for expiry, vouchers, gift cards and moves to another plan. */

const put = (key: string, value: object): HistoryWrite => ({
  key,
  value: JSON.stringify(value),
  leaseId: undefined,
})
const gone = (key: string): HistoryWrite => ({ key, value: undefined, leaseId: undefined })
const instant = (seconds: number) => new Date(1_800_000_000_000 + seconds * 1_000).toISOString()

/** The rules that this sequence of revisions breaks. */
function broken(
  rule: (step: HistoryStep, before: ChaosKeyspace, after: ChaosKeyspace) => ChaosViolation[],
  ...revisions: HistoryWrite[][]
): string[] {
  const before: ChaosKeyspace = new Map()
  const after: ChaosKeyspace = new Map()
  return revisions.flatMap((changes, n) => {
    const step = { revision: n + 2, at: 0, changes }
    applied(after, step)
    const violations = rule(step, before, after)
    applied(before, step)
    return violations.map(({ rule: name }) => name)
  })
}

describe('an expiring reservation or block', () => {
  const heard = (terminalId: string, seconds: number) =>
    put(`presence:${terminalId}`, { clock: instant(seconds) })
  const reserved = put('order:o1', { status: 'reserved', reservedUntil: instant(60) })
  const expired = (seconds: number) => [
    put('order:o1', { status: 'released' }),
    put('audit:T01:1', { terminalId: 'T01', action: 'reservation-expired', at: instant(seconds) }),
  ]
  const judged = (...revisions: HistoryWrite[][]) => {
    const ends = new Ends()
    return broken((step, _, after) => ends.violations(step, after), ...revisions)
  }

  it('has expired once its deadline has passed on every clock', () => {
    expect(judged([heard('T01', 61)], [heard('T02', 60)], [reserved], expired(61))).toEqual([])
    expect(judged([reserved], [heard('T01', 50)], [heard('T01', 61)], expired(61))).toEqual([])
  })

  it('has not expired while another terminal’s clock is before the deadline', () => {
    expect(judged([heard('T01', 61)], [heard('T02', 59)], [reserved], expired(61))).toEqual(['ended-early'])
  })

  it('has not expired while the releasing terminal’s clock is before the deadline', () => {
    expect(judged([heard('T01', 61)], [reserved], expired(59))).toEqual(['ended-early'])
  })

  it('has expired once a terminal with a slow clock has left', () => {
    const revisions = [[heard('T01', 61)], [heard('T02', 5)], [reserved], [gone('presence:T02')]]
    expect(judged(...revisions, expired(61))).toEqual([])
  })

  it('is no longer expired after it is extended', () => {
    const later = put('order:o1', { status: 'reserved', reservedUntil: instant(90) })
    expect(judged([heard('T01', 61)], [reserved], [later], expired(91))).toEqual(['ended-early'])
  })

  it('may be released manually at any time', () => {
    const letGo = [put('order:o1', { status: 'released' }), put('audit:T01:1', { action: 'let-go' })]
    expect(judged([heard('T01', 1)], [reserved], letGo)).toEqual([])
  })

  it('follows the same rules when it is a timed block', () => {
    const block = put('claim:gala:hall:000001', { state: 'block', releaseAt: instant(60) })
    const record = put('audit:T01:1', { terminalId: 'T01', action: 'block-ran-out', at: instant(61) })
    const released = [gone('claim:gala:hall:000001'), record]
    expect(judged([heard('T02', 59)], [block], released)).toEqual(['ended-early'])
    expect(judged([heard('T02', 60)], [block], released)).toEqual([])
  })
})

describe('vouchers and gift cards', () => {
  const line = { eventId: 'gala', areaId: 'hall', slot: 1 }
  const used = put('order:o1', { status: 'sold', lines: [line], discounts: [{ code: 'TENTH' }] })
  const paid = { method: 'gift', status: 'captured', reference: 'G1', amountMinor: 300 }
  const voucher = (uses: number) => put('voucher:TENTH', { uses })
  const gift = (balanceMinor: number) => put('gift:G1', { balanceMinor })

  it('change together with the order that uses them', () => {
    expect(broken(codeViolations, [voucher(0)], [used, voucher(1)])).toEqual([])
    const order = put('order:o1', { status: 'sold', lines: [line], payments: [paid] })
    expect(broken(codeViolations, [gift(500)], [order, gift(200)])).toEqual([])
  })

  it('are debited while a card payment for the balance is pending, and restored if it fails', () => {
    const withGift = (status: string, payment: string) =>
      put('order:o1', { status, lines: [line], payments: [{ ...paid, status: payment }] })
    const begun = [withGift('paying', 'pending'), gift(200)]
    expect(broken(codeViolations, [gift(500)], begun)).toEqual([])
    expect(broken(codeViolations, [gift(500)], begun, [withGift('sold', 'captured')])).toEqual([])
    const letGo = withGift('released', 'declined')
    expect(broken(codeViolations, [gift(500)], begun, [letGo, gift(500)])).toEqual([])
    expect(broken(codeViolations, [gift(500)], begun, [letGo])).toEqual(['code-not-moved'])
  })

  it('cannot share one use between two orders', () => {
    const other = put('order:o2', { status: 'sold', lines: [line], discounts: [{ code: 'TENTH' }] })
    const both = [[voucher(0)], [used, voucher(1)], [other, voucher(1)]]
    expect(broken(codeViolations, ...both)).toEqual(['code-not-moved'])
  })

  it('are restored by a refund, once', () => {
    const refunded = put('order:o1', {
      status: 'sold',
      lines: [line],
      discounts: [{ code: 'TENTH' }],
      payments: [paid],
      refunds: [{ method: 'gift', reference: 'G1', amountMinor: 300, lines: [line] }],
    })
    const bought = put('order:o1', {
      status: 'sold',
      lines: [line],
      discounts: [{ code: 'TENTH' }],
      payments: [paid],
    })
    const start = [[voucher(0)], [gift(500)], [bought, voucher(1), gift(200)]]
    expect(broken(codeViolations, ...start, [refunded, voucher(0), gift(500)])).toEqual([])
    expect(broken(codeViolations, ...start, [refunded])).toEqual(['code-not-moved', 'code-not-moved'])
  })
})

describe('a cancelled event', () => {
  const claim = put('claim:gala:hall:000001', { state: 'sale', orderId: 'o1' })
  const event = (done: boolean) => put('event:gala', { status: 'cancelled', cancellation: { done } })
  const judged = (...revisions: HistoryWrite[][]) => {
    const cancelled = new Cancelled()
    return broken((step, _, after) => cancelled.violations(step, after), ...revisions)
  }

  it('is complete when none of its places is claimed', () => {
    expect(judged([claim], [event(false)], [gone(claim.key)], [event(true)])).toEqual([])
  })

  it('is not complete before then, and gets no claims afterwards', () => {
    expect(judged([claim], [event(true)])).toEqual(['cancelled-and-had'])
    expect(judged([event(true)], [claim])).toEqual(['cancelled-and-had'])
  })
})

describe('a move to another plan', () => {
  const order = (slots: number[], more = {}) =>
    put('order:o1', {
      status: 'sold',
      lines: slots.map(slot => ({ eventId: 'e', areaId: 'a', slot })),
      ...more,
    })
  const sold = (slot: number) => put(`claim:e:a:00000${slot}`, { state: 'sale', orderId: 'o1' })
  const section = (sectionId: string, ...slots: number[]) =>
    put(`section:v:${sectionId}`, { rows: [{ seats: slots.map(slot => ({ slot })) }] })
  const on = (sectionId: string) => put('area:e:a', { kind: 'seated', venueId: 'v', sectionId })
  const venue = [section('old', 0, 1), section('new', 1), on('old'), order([0]), sold(0)]
  const moved = (done: boolean) => [on('new'), put('event:e', { eventId: 'e', move: { done } })]
  const judged = (...revisions: HistoryWrite[][]) => broken(planViolations, venue, ...revisions)

  it('may leave a customer on a removed seat only until it is complete', () => {
    const seated = [order([1], { moves: [{}] }), sold(1), gone('claim:e:a:000000')]
    expect(judged(moved(false), seated, moved(true))).toEqual([])
    expect(judged(moved(true))).toEqual(['left-on-vanished-seat'])
  })

  it('restores no refunded ticket, and does not let anyone buy a removed seat', () => {
    const refunded = [order([]), gone('claim:e:a:000000')]
    expect(judged(refunded, [order([1], { moves: [{}] })])).toEqual(['moved-more-or-fewer'])
    expect(judged(refunded, moved(true), [sold(0)])).toEqual(['no-such-seat'])
  })
})
