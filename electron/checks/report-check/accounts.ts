import type { Movement } from '#shared/drawers/movement'
import type { Closing } from '#shared/drawers/report'
import type { Settlement } from '#shared/drawers/settlement'
import type { Order, OwnMethodId, TicketLine } from '#shared/orders/order'
import { isOwnMethod } from '#shared/orders/payment-methods'
import { type Account, owedAccounts } from '#shared/reports/accounts'
import type { ClosedMonth } from '../../data/keyspace'
import { visitAll } from '../../platform/visit-all'
import {
  bookedAs,
  bookedHere,
  type EntryTime,
  extrasIn,
  rateOf,
  type TicketEntry,
  takingsOf,
  wasPaid,
  withdrawnIn,
} from './entries'
import type { ExpectedTables } from './figure-table'
import { goodsEntries } from './goods'
import { paidBackIn } from './money'
import type { CheckedOrder } from './orders'

/*
 * The report check's independent accounts. The reports treat journal entries as transfers between accounts, whereas this
 * module calculates each account separately from its definition.
 */

/** Accounting data other than orders. */
export interface VenueAccounts {
  /** The current start time of each event. */
  starts: ReadonlyMap<string, string>
  /** The start times that events had before, oldest first. `key` is the event's key. */
  earlierStarts: readonly { key: string; start: string; until: string }[]
  movements: readonly Movement[]
  closings: readonly Closing[]
  settlements: readonly Settlement[]
  /** Oldest first. */
  closedMonths: readonly ClosedMonth[]
  /** Amounts that managers added to gift cards. Deductions are negative. */
  issuedGifts: readonly { at: string; currency: string; amountMinor: number; isInBooks: boolean }[]
}

/** Debits are positive. The amount includes tax at `rate`. */
type AccountPosting = [day: string, account: Account | OwnMethodId, minor: number, rate?: number]
type AccountingDayResolver = (dated: EntryTime) => string

/** Adds the balance for each account, day and rate, and the liabilities, both now and at the end of each day in `days`. */
export async function addAccounts(
  { allTime, days }: ExpectedTables,
  orders: readonly CheckedOrder[],
  venue: VenueAccounts,
  { currency, dayOf }: { currency: string; dayOf: AccountingDayResolver },
): Promise<void> {
  const { lines, post } = createLedger()
  const datesOf = performanceDates(venue, dayOf)
  await visitAll(orders, ({ order, entries }) => {
    for (const line of moneyLines(order, dayOf)) post(line)
    if (wasPaid(order)) for (const line of soldLines(order, entries, datesOf, dayOf)) post(line)
  })
  for (const line of venueLines(venue, currency, dayOf)) post(line)
  for (const line of countLines(orders, venue, currency, dayOf)) post(line)

  const periods = [[undefined, allTime] as const, ...days]
  const owe = (day: string, account: string, amount: number) => {
    for (const [until = day, figures] of periods) if (day <= until) figures.add('owed', account, { amount })
  }
  for (const account of owedAccounts) owe('', account, 0)
  await visitAll(withClosed(lines, venue, currency), ([day, account, amount, rate]) => {
    const row = [day, account, rate].join(' ')
    for (const report of ['bookings', 'journal'] as const) allTime.add(report, row, { amount })
    if (owedAccounts.some(owed => owed === account)) owe(day, account, -amount)
  })
  for (const gift of venue.issuedGifts)
    if (gift.isInBooks && gift.currency === currency) owe(dayOf(gift), 'giftsOwed', gift.amountMinor)
}

/** Sums postings into one line for each day, account and rate. */
function createLedger() {
  const lines: AccountPosting[] = []
  const byDay = new Map<string, AccountPosting[]>()
  function post(posting: AccountPosting): void {
    const [day, account, minor, rate] = posting
    const own = byDay.get(day) ?? []
    const line = own.find(line => line[1] === account && line[3] === rate)
    if (line) line[2] += minor
    else {
      lines.push(posting)
      own.push(posting)
      byDay.set(day, own)
    }
  }
  return { lines, post }
}

/** The day of a ticket's performance, and the days that it had before, each with the day on which it was changed. */
type PerformanceDates = (line: TicketLine) => { lastDate: string; dates: { date: string; until: string }[] }

function performanceDates(
  { starts, earlierStarts }: VenueAccounts,
  dayOf: AccountingDayResolver,
): PerformanceDates {
  const known = new Map(
    [...starts].map(([eventId, at]) => {
      const eventKey = `event:${eventId}`
      const dates = earlierStarts
        .filter(({ key }) => key === eventKey)
        .map(({ start, until }) => ({ date: dayOf({ at: start }), until: dayOf({ at: until }) }))
      return [eventId, { lastDate: dayOf({ at }), dates }]
    }),
  )
  return line => known.get(line.eventId) ?? { lastDate: dayOf({ at: line.eventStart }), dates: [] }
}

/** Closed months keep their stored lines. Any remaining difference for those months is posted to the first open day. */
function withClosed(
  lines: AccountPosting[],
  { closedMonths }: VenueAccounts,
  currency: string,
): AccountPosting[] {
  const last = closedMonths.at(-1)
  if (!last) return lines
  const next = new Date(`${last.month}-01`)
  next.setUTCMonth(next.getUTCMonth() + 1)
  const firstOpen = next.toISOString().slice(0, 10)
  const stored = closedMonths
    .flatMap(({ books }) => books.filter(own => own.report === 'journal' && own.currency === currency))
    .flatMap(({ rows }) =>
      rows.map(([day, account, rate, minor]) => [day, account, minor, rate] as AccountPosting),
    )
  return [
    ...stored,
    ...stored.map(([, account, minor, ...rate]): AccountPosting => [firstOpen, account, -minor, ...rate]),
    ...lines.map(([day, ...rest]): AccountPosting => [day < firstOpen ? firstOpen : day, ...rest]),
  ]
}

const ofMethod: Record<string, Account> = {
  cash: 'cash',
  card: 'card',
  transfer: 'bank',
  gift: 'giftsOwed',
  donation: 'donations',
  agency: 'agencies',
}

/** Money received and paid out, deposits held by the venue, and refunds due. */
function* moneyLines(order: Order, dayOf: AccountingDayResolver): Generator<AccountPosting> {
  const moved = (day: string, method: string, minor: number, roundingMinor = 0): AccountPosting[] => [
    [day, isOwnMethod(method) ? method : (ofMethod[method] ?? 'otherMoney'), minor + roundingMinor],
    [day, 'rounding', -roundingMinor],
  ]
  const soldOn = dayOf(bookedAs(order, order.settledAt ?? order.startedAt))
  const held = (day: string, minor: number): AccountPosting[] => [
    [day, 'deposits', -minor],
    ...(wasPaid(order) ? [[soldOn, 'deposits', minor] satisfies AccountPosting] : []),
  ]
  for (const payment of order.payments) {
    const { method, status, amountMinor, roundingMinor, isDeposit } = payment
    if (status === 'pending' || status === 'declined' || (method === 'before' && !isDeposit)) continue
    const day = dayOf(payment)
    yield* moved(day, method, amountMinor, roundingMinor)
    // The first of two card payments can be confirmed on an earlier day than the one that completes the sale.
    const isAhead = isDeposit || (wasPaid(order) && day < soldOn)
    if (status === 'captured' && isAhead) yield* held(day, amountMinor)
    else if (status !== 'captured' || !wasPaid(order)) yield [day, 'dueBack', -amountMinor]
    if (status !== 'refunded') continue
    const backOn = dayOf(paidBackIn(payment, order) ?? payment)
    yield* [...moved(backOn, method, -amountMinor), [backOn, 'dueBack', amountMinor] satisfies AccountPosting]
  }
  for (const { amountMinor, owed, ended } of withdrawnIn(order)) {
    yield [dayOf(owed), 'dueBack', -amountMinor]
    yield [dayOf(ended), 'dueBack', amountMinor]
  }
  for (const refund of order.refunds) {
    const { method, status, amountMinor, roundingMinor = 0, isDeposit, at, dueSince = at } = refund
    if (method === 'before') continue
    const dueOn = dayOf(bookedAs(order, dueSince, refund.operationId))
    if (isDeposit) yield* held(dueOn, -amountMinor)
    if (status) yield [dueOn, 'dueBack', -amountMinor]
    if (status === 'due') continue
    yield* moved(dayOf(refund), method, -amountMinor, -roundingMinor)
    if (status) yield [dayOf(refund), 'dueBack', amountMinor]
  }
}

/** Sales lines. A ticket is a liability at its sale price until it is returned or its performance takes place. */
function* soldLines(
  order: Order,
  entries: readonly TicketEntry[],
  datesOf: PerformanceDates,
  dayOf: AccountingDayResolver,
): Generator<AccountPosting> {
  const soldFor = new Map<TicketLine, number>()
  for (const entry of bookedHere(order, entries)) {
    const { line, tickets, fee } = entry
    const rate = rateOf(order, line)
    if (tickets > 0) soldFor.set(line, takingsOf(entry))
    const day = dayOf(entry)
    const { lastDate, dates } = datesOf(line)
    if (!line.extras) yield [day, 'fees', -fee, rate]
    for (const one of extrasIn(entry, 'fee'))
      yield [day, one.account, -one.amountMinor, one.tax?.basisPoints ?? 0]
    for (const { account, amountMinor } of extrasIn(entry, 'tax')) yield [day, account, -amountMinor]
    yield [day, 'tickets', -takingsOf(entry), rate]
    let hadOwed = 0
    for (const on of [day, lastDate, ...dates.flatMap(({ date, until }) => [date, until])].sort()) {
      const isAhead = on >= day && on < (dates.find(({ until }) => on < until)?.date ?? lastDate)
      const owed = isAhead ? tickets * (soldFor.get(line) ?? 0) : 0
      yield [on, 'ticketsOwed', hadOwed - owed, rate]
      yield [on, 'tickets', owed - hadOwed, rate]
      hadOwed = owed
    }
  }
  for (const { what, pieces, line, rate, ...dated } of goodsEntries(order)) {
    const [day, minor] = [dayOf(dated), -pieces * (line?.priceMinor ?? 0)]
    yield rate !== undefined
      ? [day, 'articles', minor, rate]
      : [day, what === 'donations' ? 'donations' : 'giftsOwed', minor]
    for (const { account, amountMinor } of line?.extras ?? []) yield [day, account, -pieces * amountMinor]
  }
}

const outside: Partial<Record<Movement['kind'], Account>> = {
  float: 'cash',
  takings: 'cash',
  'no-shift': 'cash',
  'petty-cash': 'pettyCash',
  'from-bank': 'transit',
  'bank-bag': 'transit',
  promoter: 'promoters',
}
const ofDrawer = ({ drawer }: { drawer: number }): Account => (drawer === 0 ? 'safe' : 'cash')

function* venueLines(
  venue: VenueAccounts,
  currency: string,
  dayOf: AccountingDayResolver,
): Generator<AccountPosting> {
  const isOurs = (item: { currency: string }) => item.currency === currency
  for (const { day, kind, from, to, amountMinor } of venue.movements.filter(isOurs)) {
    const beyond = outside[kind] ?? 'differences'
    yield [day, from ? ofDrawer(from) : beyond, -amountMinor]
    yield [day, to ? ofDrawer(to) : beyond, amountMinor]
  }
  for (const { at, paidBy, dueMinor } of venue.settlements.filter(isOurs)) {
    if (paidBy === 'cash') continue
    yield [dayOf({ at }), 'bank', -dueMinor]
    yield [dayOf({ at }), 'promoters', dueMinor]
  }
  for (const { at, amountMinor } of venue.issuedGifts.filter(gift => isOurs(gift) && !gift.isInBooks)) {
    yield [dayOf({ at }), 'giftsOwed', -amountMinor]
    yield [dayOf({ at }), 'giftsIssued', amountMinor]
  }
}

/**
 * The discrepancy in each cash count: the counted cash minus the shift's float, its movements and the cash that its
 * orders now show.
 */
function* countLines(
  orders: readonly CheckedOrder[],
  venue: VenueAccounts,
  currency: string,
  dayOf: AccountingDayResolver,
): Generator<AccountPosting> {
  const inShift = new Map<number | undefined, number>()
  const add = (shift: EntryTime['shift'], minor: number) =>
    inShift.set(shift?.number, (inShift.get(shift?.number) ?? 0) + minor)
  for (const { from, to, amountMinor } of venue.movements.filter(
    movement => movement.currency === currency,
  )) {
    add(from, -amountMinor)
    add(to, amountMinor)
  }
  for (const { order } of orders) {
    const { payments, refunds } = order
    for (const { shift, method, status, amountMinor, roundingMinor = 0 } of payments)
      if (method === 'cash' && status === 'captured') add(shift, amountMinor + roundingMinor)
    for (const { shift, method, status, amountMinor, roundingMinor = 0 } of refunds)
      if (method === 'cash' && status !== 'due') add(shift, -amountMinor - roundingMinor)
  }
  for (const { shift, at } of venue.closings) {
    const countedMinor = shift.counts.at(-1)?.cash[currency] ?? 0
    const moreMinor = countedMinor - (shift.float[currency] ?? 0) - (inShift.get(shift.number) ?? 0)
    const day = shift.drawer === 0 ? dayOf({ at }) : shift.day
    yield [day, ofDrawer(shift), moreMinor]
    yield [day, 'differences', -moreMinor]
  }
}
