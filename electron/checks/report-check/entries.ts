import type { ShiftMark } from '#shared/drawers/shift-mark'
import type { Extra } from '#shared/orders/extras'
import type { Exchange, Order, Place, Refund, TicketLine } from '#shared/orders/order'

/*
 * The report check's independent journal, derived from each order's stored fields. It shares no calculations with the
 * code for selling, reports or printed documents, so it can catch mistakes in that code.
 */

/** When an action happened. An action during a shift belongs to that shift's business day. */
export interface EntryTime {
  at: string
  shift?: ShiftMark | undefined
}

/** When an entry was booked, and who it is attributed to. */
export interface Booked extends EntryTime {
  seller: string
  till: string
}

/** A ticket added to or removed from an order. `kept` is the change in the venue's takings, including fees and added tax. */
export interface TicketEntry extends Booked {
  line: TicketLine
  tickets: number
  kept: number
  fee: number
  /** How much of each of the ticket's extras `kept` includes. */
  extras: number[]
}

/** The entry's extras of one kind, each with the amount that the entry moved. */
export const extrasIn = <Kind extends Extra['kind']>(
  { line, extras }: Pick<TicketEntry, 'line' | 'extras'>,
  kind: Kind,
) =>
  (line.extras ?? [])
    .map((extra, n) => ({ ...extra, amountMinor: extras[n] ?? 0 }))
    .filter((extra): extra is Extract<Extra, { kind: Kind }> => extra.kind === kind)

export const addedTaxOf = (entry: TicketEntry): number => amountOf(extrasIn(entry, 'tax'))

/** The part of an entry that pays for the ticket itself. */
export const takingsOf = (entry: TicketEntry): number => entry.kept - entry.fee - addedTaxOf(entry)

export const total = (amounts: readonly number[]): number => amounts.reduce((sum, amount) => sum + amount, 0)

const amountOf = (rows: readonly { amountMinor: number }[]) =>
  total(rows.map(({ amountMinor }) => amountMinor))

export const wasPaid = ({ status, payments }: Order) =>
  status === 'sold' ||
  status === 'void' ||
  (status === 'other' && payments.some(payment => payment.status === 'captured'))

/** A ticket's tax rate. This is its production's rate if there is one, and otherwise the venue's rate. */
export const rateOf = ({ taxes }: Order, { charges }: TicketLine): number =>
  (charges ? charges.tax : taxes[0])?.basisPoints ?? 0

/** Splits an amount into integers in proportion to `weights` by the largest remainder method. Earlier parts win ties. */
function shareOut(amount: number, weights: readonly number[]): number[] {
  const whole = total(weights)
  if (whole === 0) return weights.map(() => 0)
  const parts = weights.map((weight, n) => ({
    n,
    part: Math.floor((weight * amount) / whole),
    rest: (weight * amount) % whole,
  }))
  const left = amount - total(parts.map(({ part }) => part))
  for (const lucky of parts.toSorted((a, b) => b.rest - a.rest || a.n - b.n).slice(0, left)) lucky.part++
  return parts.map(({ part }) => part)
}

/** The booking details of this step, or of the sale if there is no such step. A void is attributed to the original seller. */
export function bookedAs(order: Order, at: string, operationId?: string): Booked {
  const step = order.steps?.find(step => step.operationId === operationId)
  // A cancellation (whose operation id ends in the order's id) is attributed to the original seller and till.
  const doer = operationId?.endsWith(`.${order.orderId}`) ? undefined : step
  const seller = doer && order.status !== 'void' ? doer.by : order.seller
  // A reservation counts as sold in the step that pays for it.
  const { shift } = step ?? order.steps?.find(({ action }) => action === 'sale') ?? order
  return { at, shift, seller, till: doer?.terminalId ?? order.settledBy ?? order.terminalId }
}

/** The booking details for paying out a refund. A refund first recorded as due is paid out in a separate step. */
export function paidOutAs(order: Order, { at, dueSince, operationId }: Refund): Booked {
  const paying = dueSince && order.steps?.find(step => step.at === at && step.action === 'paid-back')
  return bookedAs(order, at, paying ? paying.operationId : operationId)
}

const isAt = (place: Place) => (line: Place) =>
  line.eventId === place.eventId && line.areaId === place.areaId && line.slot === place.slot

/** The discount on each ticket, given a total discount of `offMinor`. */
function offEach(order: Order, lines: readonly TicketLine[], offMinor: number): number[] {
  const prices = lines.map(line => line.priceMinor)
  const wasChanged =
    order.splitFrom || order.steps?.some(({ action }) => /^reservation-(changed|split)$/.test(action))
  if (order.exchanges || order.cancelled || wasChanged) {
    // The order's discounts have changed since the sale. Only the tickets still have the original amounts.
    const said = lines.map(line => total(line.offMinor ?? []))
    if (total(said) === offMinor) return said
    if (order.exchanges) return shareOut(Math.max(0, Math.min(offMinor, total(prices))), prices)
  }
  let left = prices
  for (const { amountMinor, eventIds, setPriceMinor = 0 } of order.discounts) {
    const isFor = (n: number) => eventIds?.includes(lines[n]?.eventId ?? '') ?? true
    const off = shareOut(
      amountMinor,
      left.map((price, n) => (isFor(n) ? Math.max(0, price - setPriceMinor) : 0)),
    )
    left = left.map((price, n) => price - (off[n] ?? 0))
  }
  return prices.map((price, n) => price - (left[n] ?? 0))
}

/** The entries for tickets that were bought together for `paidMinor`. */
function bought(
  order: Order,
  lines: readonly TicketLine[],
  paidMinor: number,
  { at, shift, seller, till }: Booked,
): TicketEntry[] {
  const feeMinor = total(order.fees.map(fee => fee.perTicketMinor ?? 0))
  const plainFeeOn = ({ priceMinor, charges }: TicketLine) =>
    priceMinor === 0 ? 0 : charges ? (charges.fee?.perTicketMinor ?? 0) : feeMinor
  const listed = (line: TicketLine) =>
    line.priceMinor + (line.extras ? amountOf(line.extras) : plainFeeOn(line))
  const offMinor = total(lines.map(listed)) - paidMinor
  const off = offEach(order, lines, offMinor)
  // An exchange made by an earlier release may leave an unexplained remainder, which is assigned to the first ticket.
  off[0] = (off[0] ?? 0) + offMinor - total(off)
  return lines.map((line, n) => ({
    at,
    shift,
    seller,
    till,
    line,
    tickets: 1,
    fee: line.extras ? amountOf(line.extras.filter(({ kind }) => kind === 'fee')) : plainFeeOn(line),
    kept: listed(line) - (off[n] ?? 0),
    extras: (line.extras ?? []).map(extra => extra.amountMinor),
  }))
}

/** The amounts of a ticket's extras that the venue keeps in a refund, or else those that it returns. */
function extrasKept({ line: { extras = [] } }: TicketEntry, isKept: boolean): number[] {
  const kept: string[] = extras.flatMap(extra =>
    extra.kind === 'fee' && !extra.isRefunded ? extra.account : [],
  )
  return extras.map(extra =>
    kept.includes(extra.kind === 'fee' ? extra.account : extra.on) === isKept ? extra.amountMinor : 0,
  )
}

/** A refund is applied to the fees that the venue keeps, and to their tax, only after everything else. */
function returned(gone: readonly TicketEntry[], backMinor: number, booked: Booked): TicketEntry[] {
  const fees = gone.map(entry => (entry.line.extras ? total(extrasKept(entry, true)) : entry.fee))
  const prices = gone.map(({ kept }, n) => Math.max(0, kept - (fees[n] ?? 0)))
  const ofPrices = shareOut(Math.min(backMinor, total(prices)), prices)
  const ofFees = shareOut(backMinor - total(ofPrices), total(fees) > 0 ? fees : fees.map(() => 1))
  return gone.map((entry, n) => {
    const [{ line }, first = 0, last = 0] = [entry, ofPrices[n], ofFees[n]]
    const [, ...withPrice] = shareOut(first, [takingsOf(entry), ...extrasKept(entry, false)])
    const extras = shareOut(last, extrasKept(entry, true)).map((minor, at) => -minor - (withPrice[at] ?? 0))
    const fee = line.extras ? amountOf(extrasIn({ line, extras }, 'fee')) : -last
    return { ...booked, line, tickets: -1, fee, kept: -first - last, extras }
  })
}

/** The refunds that were due until an exchange for another date withdrew them, and when each began and ended. */
export const withdrawnIn = (order: Order) =>
  (order.exchanges ?? []).flatMap(({ at, operationId, withdrawn = [] }) =>
    withdrawn.map(refund => ({
      ...refund,
      owed: bookedAs(order, refund.at, refund.operationId),
      ended: bookedAs(order, at, operationId),
    })),
  )

/** All the refunds that a step made, or made due. */
export const refundsIn = (order: Order, step: string | undefined): Refund[] =>
  [...withdrawnIn(order), ...order.refunds].filter(({ operationId }) => operationId === step)

/** What an exchange added to the takings. For another date, the old tickets had already been deducted. */
export const takenBy = (order: Order, { differenceMinor, lostIn }: Exchange): number =>
  differenceMinor + amountOf(refundsIn(order, lostIn))

/** Every ticket added to or removed from a paid order. */
export function ticketEntries(order: Order): TicketEntry[] {
  const { exchanges = [], refunds } = order
  const first = [...order.lines]
  const came = new Map<string, TicketLine[]>()
  for (const { operationId, from, to } of exchanges.toReversed()) {
    came.set(
      operationId,
      to.flatMap(place => first.splice(first.findLastIndex(isAt(place)), 1)),
    )
    first.push(...from)
  }
  const firstMinor = order.totalMinor - total(exchanges.map(exchange => exchange.differenceMinor))
  const held = bought(order, first, firstMinor, bookedAs(order, order.settledAt ?? order.startedAt))
  const entries = [...held]
  const takeBack = (place: Place) => {
    const at = held.findLastIndex(({ line }) => isAt(place)(line))
    return at < 0 ? [] : held.splice(at, 1)
  }
  for (const id of new Set([...order.operations, ...refunds.map(refund => refund.operationId)])) {
    const exchange = exchanges.find(exchange => exchange.operationId === id)
    const parts = refundsIn(order, id)
    if (exchange) {
      const booked = bookedAs(order, exchange.at, id)
      const gone = exchange.lostIn ? [] : exchange.from.flatMap(takeBack)
      const instead = bought(
        order,
        came.get(id) ?? [],
        total(gone.map(entry => entry.kept)) + takenBy(order, exchange),
        booked,
      )
      held.push(...instead)
      entries.push(
        ...gone.map(entry => ({
          ...entry,
          ...booked,
          tickets: -1,
          kept: -entry.kept,
          fee: -entry.fee,
          extras: entry.extras.map(minor => -minor),
        })),
        ...instead,
      )
    } else if (parts[0]) {
      const booked = bookedAs(order, parts[0].dueSince ?? parts[0].at, id)
      const places = exchanges.find(({ lostIn }) => lostIn === id)?.from ?? parts.flatMap(part => part.lines)
      entries.push(...returned(places.flatMap(takeBack), amountOf(parts), booked))
    }
  }
  return entries
}

/** The entries booked in this system. The venue's previous system has already booked and taxed its own sales. */
export function bookedHere({ payments, refunds }: Order, entries: readonly TicketEntry[]): TicketEntry[] {
  const before = [...payments, ...refunds].filter(paid => paid.method === 'before' && !paid.isDeposit)
  return entries.filter(({ at }) => !before.some(paid => paid.at === at))
}

/** Each performance in a season ticket is reported under the name of the package. */
export const priceNameOf = ({ season, priceName }: TicketLine): string =>
  season ? `${season.name}, ${priceName}` : priceName
