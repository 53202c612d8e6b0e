import { describe, expect, it } from 'vitest'
import { Refusal, type RefusalCode, type RefusalData, refusals } from '#shared/contract/refusals'
import { onTheDay } from '../../testing/on-the-day'
import { asFailedRead, Disconnected, TerminalFault } from '../../transport/failures'
import { failureSentence, refusalSentence, setRefusalTimeZone } from './failures'

const taken = {
  eventId: 'e1',
  areaId: 'stalls',
  slot: 9,
  placeLabel: 'Row F, seat 9',
  state: 'hold' as const,
  terminalId: 'T02',
  sellerName: 'Jonas Weber',
}

const samples: { [C in RefusalCode]: RefusalData<C> } = {
  WINDOW_CANNOT: { why: 'no-paper' },
  MAIL_CODE_WRONG: { triesLeft: 4 },
  MAIL_CODE_OVER: {},
  SHOP_CLOSED: {},
  PICTURE_UNUSABLE: { why: 'wrong-type' },
  CODE_NOT_ACCEPTED: { index: 0 },
  SEAT_STRANDED: { areaId: 'stalls', slot: 0, placeLabel: 'Row A, seat 1' },
  WHEELCHAIR_SPACE_NEEDED: { placeLabel: 'Row A, seat 2' },
  TOO_MANY_TRIES: { retryAfterMs: 60_000 },
  STRIPE_FAILED: { why: 'unreachable' },
  STRIPE_KEY_REFUSED: { why: 'lacks', lacks: ['refunds'] },
  STRIPE_IN_USE: { links: 2, refunds: 0 },
  BELOW_STRIPE_MINIMUM: { minimumMinor: 50, currency: 'EUR' },
  CARD_UNDECIDED: {},
  RESERVATION_OVERDUE: { number: 'T01-000007' },
  CANNOT_REFUND_CARD: { why: 'refunded', leftMinor: 20_00, currency: 'EUR' },
  MAIL_CODE_PAUSED: { retryAfterMs: 60_000 },
  NO_MAIL_CODES: {},
  EMAIL_UNCONFIRMED: {},
  SEASON_REFUSED: { reason: 'sold-out', name: 'Hamlet' },
  WAITING_REFUSED: { reason: 'listed' },
  TOO_MANY_PLACES: { of: 'basket', limit: 10 },
  ASK_AT_COUNTER: { why: 'collected', number: 'T02-000012' },
  NOT_SIGNED_IN: {},
  SIGN_IN_FAILED: {},
  SIGN_IN_PAUSED: { retryAfterMs: 12_300 },
  ACCOUNT_DISABLED: {},
  ACCOUNT_MERGED: {},
  PASSWORD_WRONG: {},
  OWN_ACCOUNT: {},
  FORBIDDEN: { needs: 'manager' },
  DEMONSTRATION_ONLY: {},
  DEMO_IS_SHARED: {},
  ALREADY_SET_UP: {},
  ORDERS_STILL_OPEN: { numbers: ['T01-000012'] },
  MERGE_UNCONFIRMED: { login: 'mira@example.com', isKept: true },
  ADDRESS_TOO_LONG: { most: 300 },
  TOO_MANY_LINKED: { most: 12 },
  EMAIL_TAKEN: { email: 'mira@example.com', usedBy: { username: 'mira', name: 'Mira Okafor' } },
  USERNAME_TAKEN: { username: 'mira' },
  APPROVAL_NEEDED: {},
  PIN_WRONG: { left: 4 },
  PIN_LOCKED: { name: 'Ines Calder' },
  PIN_NOT_SET: { name: 'Ines Calder' },
  BAD_REQUEST: { issues: [{ path: 'name', message: 'Too short' }] },
  NOT_FOUND: { what: 'event', id: 'e1' },
  EDITED_MEANWHILE: { what: 'e1' },
  SEAT_TAKEN: { taken: [taken] },
  SOLD_OUT: { areaName: 'Floor', left: 3 },
  NOT_ON_SALE: { name: 'Early bird', reason: 'ended' },
  PRICE_CHANGED: { expectedMinor: 2_800, actualMinor: 3_000, currency: 'EUR' },
  HOLD_EXPIRED: { stillFree: [], gone: [taken] },
  BASKET_CHANGED: {},
  BASKET_TAKEN: { how: 'taken-over', byName: 'Ines Calder', terminalId: 'T02' },
  HELD_LONG_ENOUGH: { limit: 4 },
  PAYMENT_WRONG: { dueMinor: 2_800, paidMinor: 2_000, currency: 'EUR' },
  LIMIT_EXCEEDED: { name: 'Group of five', limit: 2 },
  ONE_CURRENCY: {},
  TAXES_MIXED: { names: ['Programme'] },
  ORDER_ABANDONED: { orderId: 'o1' },
  ORDER_IS: { number: 'T01-000001', status: 'void' },
  INVOICED: { number: 'T01-000012', invoice: 'T01-I000003' },
  NOT_ITS_TICKETS: { number: 'T01-000001', places: [{ eventId: 'e1', areaId: 'stalls', slot: 9 }] },
  REFUND_TOO_HIGH: { askedMinor: 2_800, atMostMinor: 2_000, currency: 'EUR' },
  TOO_LATE: { limitMs: 15 * 60_000 },
  IN_THE_PAST: {},
  GIFT_TOO_LOW: { code: 'G1', balanceMinor: 0 },
  VOUCHER_UNUSABLE: { code: 'TEN', reason: 'used-up' },
  GIFT_SPENT: { code: 'G1' },
  GIFT_IS_SOLD: { code: 'G1' },
  ARTICLE_CHANGED: { name: 'Programme' },
  METHOD_REFUSED: { name: 'Cheque', why: 'retired' },
  DEPOSIT_TOO_HIGH: { restMinor: 20_00, currency: 'EUR' },
  NO_LIKE_PLACES: {},
  NO_TICKET_LEFT: {},
  DEPOSIT_TOO_LARGE_TO_SPLIT: {},
  CODE_TAKEN: { code: 'G1' },
  ORDER_EXISTS: { orderId: 'o1', number: 'T01-000001' },
  TOO_FEW_HELD: { needed: 12, held: 8 },
  NOT_BLOCKED: { places: [{ eventId: 'e1', areaId: 'stalls', slot: 9 }] },
  CAPACITY_CLAIMED: { areaName: 'Floor', claimed: 120 },
  STILL_CLAIMED: { name: 'Floor', claimed: 12 },
  EVENT_STAYS: { name: 'Hamlet' },
  STILL_SOLD_BY: { name: 'Floor', ticketNames: ['Standing'] },
  PRICE_NOT_MET: { name: 'Family', rule: 'party', needs: 4, has: 3 },
  HALL_TAKEN: { name: 'Marta Quinn' },
  HALL_IN_USE: { name: 'Studio', performances: 3 },
  PLAN_UNFIT: { problems: ['no-zone'] },
  NOT_MOVED: { kind: 'held', count: 2, names: ['T02'] },
  RESCUE_FAILED: { detail: 'The data of every node is damaged. Restore a backup instead.' },
  NOT_OWN_CLUSTER: { runBy: 'inviting-till' },
  NOT_BROUGHT_BACK: { why: 'taken', places: ['Row A, seat 4'] },
  STARTING: {},
  MONTH_NOT_OVER: {},
  REPORTS_NOT_READY: {},
  QUERY_FAILED: { detail: 'Table with name sale does not exist.' },
  NO_QUORUM: {},
  OUTCOME_UNKNOWN: {},
  DISK_FAILED: {},
  NO_PRINTER: {},
  TICKET_KEY_REVOKED: {},
  NO_MAIL_ADDRESS: {},
  BLANK_ENTERED: { blank: 101, number: 'T01-000007' },
  BLANK_IN_BASKET: { till: 'Window 1' },
  BLANK_UNKNOWN: { blank: 901 },
  MAIL_PASSWORD_NEEDED: {},
  STORAGE_FULL: {},
  CLUSTER_REFUSED: { why: 'not-allowed' },
  CLUSTER_BUSY: { other: { username: 'ines', terminalId: 'T02', task: 'resize' } },
  COMPUTERS_REFUSED: { reason: 'needed', detail: 'Office' },
  NODE_SILENT: { node: 'node-2' },
  NODE_EXISTS: { node: 'node-2', peerUrl: 'http://10.0.0.7:2380' },
  BAD_PATH: { path: '/media/stick', problem: 'foreign', system: 'windows' },
  FOLDER_UNWRITABLE: { folder: '/media/stick' },
  ADDRESS_UNUSABLE: { address: '10.0.0.7' },
  INVITATION_UNUSABLE: { reason: 'over' },
  QUORUM_AT_RISK: { answering: 1, needed: 2 },
  HOUSE_NOT_RAISED: {},
  LOCKED_AFTER_RESTORE: { kind: 'gift' },
  NO_SHIFT: { why: 'day-over' },
  SHIFT_IS: { drawer: 2, state: 'open', terminalId: 'T02' },
  HOLDS_LESS: { isSafe: false },
  WITNESS_NEEDED: {},
  PAPER_NUMBERS_NEEDED: {},
  PAPER_NUMBER_WRONG: { series: 'lastZ', why: 'lower', known: 19 },
  OLDER_TILLS: { terminalIds: ['T02'] },
  UPDATE_NEEDED: { key: 'config:fees' },
  UNREADABLE: { key: 'event:e1' },
}

onTheDay('2026-11-20')

describe('the message for a refusal', () => {
  it.each(Object.keys(refusals) as RefusalCode[])('says what happened and what to do about %s', code => {
    const { what, next } = refusalSentence(new Refusal(code, samples[code]))
    for (const sentence of [what, next]) {
      expect(sentence).toMatch(/^.{10,}[.]$/)
      expect(sentence).not.toMatch(/undefined|NaN|\[object|[A-Z]{3,}_/)
    }
  })

  it('names a performance with its date, in the venue’s time zone', () => {
    setRefusalTimeZone('Europe/Berlin')
    const data = { name: 'Hamlet', start: '2026-11-20T18:30:00Z', reason: 'cancelled' as const }
    expect(refusalSentence(new Refusal('NOT_ON_SALE', data)).what).toBe(
      'Hamlet, Fri 20 Nov 19:30 has been cancelled.',
    )
  })

  it('names the till and the cashier holding a seat', () => {
    const { what } = refusalSentence(new Refusal('SEAT_TAKEN', { taken: [taken, taken, taken] }))
    expect(what).toBe('Row F, seat 9 is held by T02 (Jonas Weber), and 2 more.')
  })

  it.each(['PIN_LOCKED', 'PIN_NOT_SET'] as const)(
    'advises the PIN’s owner to use their password: %s',
    code => {
      const next = (isOwn: boolean) => refusalSentence(new Refusal(code, { name: 'Mira', isOwn })).next
      expect(next(true)).toMatch(/^Sign in with your password/)
      expect(next(false)).toMatch(/^Ask another supervisor/)
    },
  )

  it('reports which seats can be held again after a hold expires', () => {
    const free = { eventId: 'e1', areaId: 'stalls', slot: 10 }
    const next = (data: RefusalData<'HOLD_EXPIRED'>) =>
      refusalSentence(new Refusal('HOLD_EXPIRED', data)).next
    expect(next({ stillFree: [free], gone: [] })).toBe(
      'They are all still available, so you can add them again.',
    )
    expect(next({ stillFree: [free], gone: [taken] })).toMatch(
      /^1 of them can be added again\. Row F, seat 9 is held/,
    )
  })
})

describe('the message for any failure', () => {
  it('distinguishes a call that was never sent from one whose outcome is unknown', () => {
    expect(failureSentence(new Disconnected(false)).next).toContain('Nothing was sent')
    expect(failureSentence(asFailedRead(new Disconnected(true))).next).toContain('may be out of date')
    expect(failureSentence(new Disconnected(true)).what).toContain('may or may not have gone through')
  })

  it('hides the internal details of a fault', () => {
    const { what, next } = failureSentence(new TerminalFault('TypeError: x is undefined'))
    expect(`${what} ${next}`).not.toContain('TypeError')
  })
})
