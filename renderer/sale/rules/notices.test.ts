import { describe, expect, it } from 'vitest'
import { Refusal } from '#shared/contract/refusals'
import { onTheDay } from '../../testing/on-the-day'
import { heldSeat } from '../../testing/tickets'
import { Disconnected } from '../../transport/failures'
import { holdEndedNotice, noticeOf } from './notices'

const taken = {
  eventId: 'suites',
  areaId: 'stalls',
  slot: 9,
  placeLabel: 'Row F, seat 9',
  state: 'hold' as const,
  terminalId: 'T02',
}
const lines = [heldSeat(9), heldSeat(10)]

onTheDay('2026-11-20')

describe('noticeOf', () => {
  it('names the seat and who has it, and offers to hold the others', () => {
    const notice = noticeOf({ failure: new Refusal('SEAT_TAKEN', { taken: [taken] }), lines })
    expect(notice).toMatchObject({ tone: 'warn', what: 'Row F, seat 9 is held by T02.' })
    expect(notice.remedy).toMatchObject({ does: 'hold-again', lines: [heldSeat(10)] })
  })

  it('offers to switch a place in the basket to the requested price when sold out', () => {
    const { eventId, ticketType, priceType } = heldSeat(10)
    const failure = new Refusal('SOLD_OUT', { areaName: 'Loft', left: 0 })
    const offersFor = (asked: string) =>
      noticeOf({ failure, lines, asked: { eventId, ticketType, priceType: asked } }).others
    expect(offersFor('child')).toMatchObject([{ does: 'retype', seat: { slot: 10, priceType: 'child' } }])
    expect(offersFor(priceType)).toBeUndefined()
  })

  it('offers that switch first for a place whose price has not been changed yet', () => {
    const { eventId, ticketType } = heldSeat(10)
    const { others } = noticeOf({
      failure: new Refusal('SOLD_OUT', { areaName: 'Loft', left: 0 }),
      lines: [heldSeat(9), { ...heldSeat(10), priceType: 'child' }],
      asked: { eventId, ticketType, priceType: 'student' },
    })
    expect(others).toMatchObject([{ seat: { slot: 9 } }, { seat: { slot: 10 } }])
  })

  it('offers nothing when the only requested seat is taken', () => {
    const failure = new Refusal('SEAT_TAKEN', { taken: [taken] })
    expect(noticeOf({ failure, lines: [heldSeat(9)] }).remedy).toBeUndefined()
  })

  it('offers to hold the seats that are still available after a hold expires', () => {
    const failure = new Refusal('HOLD_EXPIRED', { stillFree: [heldSeat(10)], gone: [taken] })
    expect(noticeOf({ failure, lines }).remedy).toMatchObject({ does: 'hold-again', lines: [heldSeat(10)] })
  })

  it('shows both prices, and sells at the new one for the cash received or the exact total', () => {
    const failure = new Refusal('PRICE_CHANGED', {
      expectedMinor: 5_900,
      actualMinor: 6_100,
      currency: 'EUR',
    })
    const notice = noticeOf({ failure, lines: [], tenderedMinor: 10_000 })
    expect(notice.what).toContain('€61.00')
    expect(notice.what).toContain('€59.00')
    expect(notice.remedy).toMatchObject({ does: 'sell-at', totalMinor: 6_100, tenderedMinor: 10_000 })
    expect(noticeOf({ failure, lines: [], tenderedMinor: 6_000 }).remedy).toMatchObject({
      tenderedMinor: 6_100,
    })
  })

  it('shows unexpected failures in red', () => {
    expect(noticeOf({ failure: new Disconnected(true), lines }).tone).toBe('danger')
    expect(noticeOf({ failure: new Refusal('STORAGE_FULL', {}), lines })).toMatchObject({
      tone: 'danger',
      isOfStop: true,
    })
  })
})

describe('holdEndedNotice', () => {
  it('reports expiry only if the hold time has actually run out', () => {
    expect(holdEndedNotice(lines, false, 200, 'UTC').what).toContain('basket has expired')
    expect(holdEndedNotice(lines, false, 60_000, 'UTC').what).toContain('when a backup was restored')
  })

  it('offers to hold again, unless the event was cancelled', () => {
    expect(holdEndedNotice(lines, false, 0, 'UTC').remedy).toMatchObject({ does: 'hold-again', lines })
    expect(holdEndedNotice(lines, true, 0, 'UTC').what).toMatch(
      /^Winter Suites, \w+ \d+ \w+ [\d:]+ was cancelled/,
    )
    expect(holdEndedNotice(lines, true, 0, 'UTC').remedy).toBeUndefined()
  })
})
