import { isRefusal, type RefusalCode, type TakenPlace } from '#shared/contract/refusals'
import type { UnmetPrice } from '#shared/events/price-terms'
import type { TicketLine } from '#shared/orders/order'
import { isSamePlace } from '#shared/orders/order-rules'
import type { Released } from '#shared/selling/contract'
import { placeLost } from '#shared/selling/rivals'
import { dayAndTime, dayKey, performanceName, timeOfDay, venueNow } from '../../ui/dates'
import { named, tillText } from '../../ui/text'
import { failureSentence } from '../../ui/text/failures'
import type { TillState } from '../till-store'
import type { Elsewhere } from './elsewhere'
import { pickedCount } from './picks'
import { type PlaceId, placeOf } from './places'

/** A seat to hold, with its ticket type and price type. */
export interface SeatChoice extends PlaceId {
  ticketType: string
  priceType: string
}

/** Tickets of one kind to add. */
export interface Adding {
  ticketType: string
  priceType: string
  count: number
  /** How many of the tickets are for wheelchair places. */
  accessible: number
}

/** The action that a notice offers on Enter and on its button. */
export type Remedy =
  /** `typed` holds digits that turned out not to be a ticket count. They are kept as the customer's cash amount. */
  | ({ does: 'add'; typed?: string } & Adding)
  | { does: 'hold-again'; lines: readonly TicketLine[]; besides?: BasketExtras }
  | { does: 'hold-seat'; seat: SeatChoice }
  | { does: 'retype'; seat: SeatChoice }
  | { does: 'sell-blocked'; sell: () => void }
  | { does: 'unblock'; places: readonly PlaceId[] }
  | { does: 'take-elsewhere'; request: Elsewhere }
  | { does: 'settle-exchange'; settle: () => void }
  | { does: 'sell-at'; totalMinor: number; tenderedMinor: number; currency: string }

/** A message to the cashier: what went wrong, and what to do next. */
export interface Notice {
  tone: 'warn' | 'danger'
  what: string
  next: string
  remedy?: Remedy & { label: string }
  /** The notice asks how many tickets the cashier meant. The price keys add no tickets until it is answered. */
  isCount?: boolean
  /** Alternatives to the remedy. */
  others?: readonly (Remedy & { label: string })[]
  /**
   * The number of requested wheelchair places that were not available. A warning is shown if the next hold includes no
   * wheelchair place.
   */
  lacking?: number
  /** The notice only repeats the basket's restricted-view note, so another warning can replace it. */
  isView?: boolean
  /** The basket is not what the cashier asked for, so the next Enter does not sell it. */
  stopsEnter?: boolean
  /** The notice reports that selling is stopped, so it is cleared when selling resumes. */
  isOfStop?: boolean
  /** The notice describes the basket's seats, so it is cleared when the sale ends. */
  isOfSeats?: boolean
  /** Nothing else can be offered, except house seats. */
  isSoldOut?: boolean
}

/** The notice for requested tickets that could not be added to the basket. */
export const notHeld = (notice: Pick<Notice, 'what' | 'next'> & Partial<Notice>): Notice => ({
  tone: 'warn',
  ...notice,
  stopsEnter: true,
})

/** The state kept for a customer, other than the held places. */
export type BasketExtras = Pick<TillState, 'picks' | 'goods' | 'vouchers' | 'buyer'>

/** Routine refusals of a sale. All other failures are shown in red. */
const everyday: ReadonlySet<RefusalCode> = new Set([
  'SEAT_TAKEN',
  'SOLD_OUT',
  'NOT_ON_SALE',
  'PRICE_CHANGED',
  'HOLD_EXPIRED',
  'BASKET_CHANGED',
  'LIMIT_EXCEEDED',
  'ONE_CURRENCY',
  'PRICE_NOT_MET',
])

/** The context of a failed call. `lines` are the tickets that were in the basket or were being added. */
export interface Failed {
  failure: unknown
  lines: readonly TicketLine[]
  /** For a payment: the cash that the customer handed over. */
  tenderedMinor?: number
  /** For a single taken seat: the nearest available seats, with the ticket and price type to use for each. */
  nearest?: readonly (SeatChoice & { label: string })[]
  /** The alternatives, if too few places are left. */
  elsewhere?: readonly Elsewhere[]
  /** The requested price, if standing places are sold out. */
  asked?: { eventId: string; ticketType: string; priceType?: string | undefined } | undefined
}

/** The notice for a call that failed. */
export function noticeOf({
  failure,
  lines,
  tenderedMinor = 0,
  nearest = [],
  elsewhere = [],
  asked,
}: Failed): Notice {
  const tone = isRefusal(failure) && everyday.has(failure.code) ? 'warn' : 'danger'
  const notice: Notice = { tone, ...failureSentence(failure) }
  if (isRefusal(failure, 'NO_QUORUM') || isRefusal(failure, 'STORAGE_FULL'))
    return { ...notice, isOfStop: true }
  if (isRefusal(failure, 'PRICE_CHANGED')) {
    const { actualMinor, currency } = failure.data
    return {
      ...notice,
      next: tillText.nothingSoldYet,
      remedy: {
        does: 'sell-at',
        totalMinor: actualMinor,
        currency,
        // If the cash no longer covers the price, assume that the customer pays the exact new total.
        tenderedMinor: Math.max(actualMinor, tenderedMinor),
        label: tillText.sellFor(actualMinor, currency),
      },
    }
  }
  if (isRefusal(failure, 'HOLD_EXPIRED')) {
    const { stillFree } = failure.data
    return withHoldAgain(
      notice,
      lines.filter(line => stillFree.some(place => isSamePlace(place, line))),
    )
  }
  if (isRefusal(failure, 'SOLD_OUT')) {
    const { eventId, ticketType, priceType } = asked ?? {}
    const otherPrices = new Map(
      lines
        .filter(
          line => line.eventId === eventId && line.ticketType === ticketType && line.priceType !== priceType,
        )
        .map(line => [line.priceType, line]),
    )
    // Offer to apply this price to a place that is already in the basket, such as a house seat that was added at the
    // first price.
    if (otherPrices.size > 0 && priceType && elsewhere.length === 0) {
      const others = [...otherPrices.values()].map(line => ({
        does: 'retype' as const,
        seat: { ...placeOf(line), ticketType: line.ticketType, priceType },
        label: tillText.retype(named(line.priceName)),
      }))
      return { ...notice, next: '', others: others.slice(0, 3) }
    }
    const lacking =
      elsewhere.find(({ is }) => is === 'all')?.accessible ?? (failure.data.wheelchairPlaces ? 1 : 0)
    return {
      ...withElsewhere(notice, elsewhere),
      ...(lacking > 0 && { lacking }),
      ...(elsewhere.length === 0 && { isSoldOut: true }),
    }
  }
  if (isRefusal(failure, 'SEAT_TAKEN')) {
    const { taken } = failure.data
    const told = { ...notice, what: [notice.what, whyEnded(taken)].filter(Boolean).join(' ') }
    const [first, ...others] = nearest.map(({ label, ...seat }) => ({
      does: 'hold-seat' as const,
      seat,
      label: tillText.take(label),
    }))
    if (first) return { ...told, next: tillText.nearest, remedy: first, others }
    return withHoldAgain(
      told,
      lines.filter(line => !taken.some(place => isSamePlace(placeLost(place), line))),
    )
  }
  return notice
}

/** Explains a refusal that was caused not by the requested place, but by a taken place that shares its position. */
function whyEnded([first]: readonly TakenPlace[]): string | undefined {
  const ended = first?.ends
  return ended && tillText.sameSpot(named(ended.placeLabel))
}

/** The basket has too few tickets for one of its prices. */
export function unmetNotice({ name, rule, needs, has }: UnmetPrice): Notice {
  const missing = needs - (has % needs)
  return {
    tone: 'warn',
    what: tillText.unmet[rule](named(name), needs),
    next: rule === 'season' ? tillText.unmet.seasonAnew : tillText.unmet.next(missing),
  }
}

/** Describes the restricted-view seats in `lines`, with one sentence for each reason. */
export function restrictedViews(lines: readonly TicketLine[]): string[] {
  const seats = lines.filter(line => line.seatKind === 'restricted-view')
  return [...new Set(seats.map(seat => seat.viewNote))].map(viewNote => {
    const [first, ...others] = seats.filter(seat => seat.viewNote === viewNote)
    return tillText.restrictedView(named(first?.placeLabel ?? ''), others.length, viewNote && named(viewNote))
  })
}

/** Warns if any of the seats that were just held have a restricted view. Returns undefined otherwise. */
export function viewNotice(lines: readonly TicketLine[]): Notice | undefined {
  const what = restrictedViews(lines).join(' ')
  return what ? { tone: 'warn', what, next: tillText.tellCustomer, isView: true } : undefined
}

/** Warns that the seats just held are ordinary seats, although a wheelchair place was requested earlier. */
export function ordinarySeatsNotice(lacking: number, elsewhere: readonly Elsewhere[]): Notice {
  const { what, next } = tillText.ordinarySeats
  const others = elsewhereOffers(elsewhere.filter(({ is }) => is === 'all'))
  return { tone: 'warn', what, next: others.length > 0 ? next : '', others, lacking }
}

/** Warns that a party is split across several parts of the hall. `together` lists zones where it fits in one part. */
export function partedNotice(count: number, patches: number, together: readonly Elsewhere[]): Notice {
  const { what, next, nowhere } = tillText.parted(count, patches)
  const others = elsewhereOffers(together.filter(({ is }) => is === 'all'))
  return { tone: 'warn', what, next: others.length > 0 ? next : nowhere, others, isOfSeats: true }
}

/** The zone has no other seats for the party. */
export function noOtherSeatsNotice(lines: readonly TicketLine[], together: readonly Elsewhere[]): Notice {
  const others = elsewhereOffers(together.filter(({ is }) => is === 'all'))
  const { what, next, nowhere } = tillText.noOtherSeats(named(lines[0]?.ticketName ?? ''), lines.length)
  return { tone: 'warn', what, next: others.length > 0 ? next : nowhere, others }
}

/** Some added seats are not beside the manually chosen seats. */
export function besideNotice(byHand: readonly TicketLine[], beside: number, count: number): Notice {
  return { tone: 'warn', ...tillText.notBeside(named(byHand.at(-1)?.placeLabel ?? ''), beside, count) }
}

/** Reports that another customer's expired reservation was released to make room for this customer. */
export function releasedNotice({ name = '', until, number }: Released, timeZone: string): Notice {
  const now = venueNow()
  const isToday = dayKey(until, timeZone) === dayKey(now, timeZone)
  const since = isToday ? timeOfDay(until, timeZone) : dayAndTime(until, now, timeZone)
  return { tone: 'warn', ...tillText.released(name, since, number) }
}

/** Reports that the chosen ticket type does not have this price. */
export function noSuchPriceNotice(words: Pick<Notice, 'what' | 'next'>, elsewhere: readonly Elsewhere[]) {
  return withElsewhere(notHeld(words), elsewhere)
}

function withElsewhere(notice: Notice, elsewhere: readonly Elsewhere[]): Notice {
  const [first, ...others] = elsewhereOffers(elsewhere)
  return first ? { ...notice, next: tillText.elsewhere, remedy: first, others } : notice
}

function elsewhereOffers(elsewhere: readonly Elsewhere[]) {
  return elsewhere.map(request => ({
    does: 'take-elsewhere' as const,
    request,
    label: request.is === 'fewer' ? tillText.takeFewer(request) : tillText.takeElsewhere(request),
  }))
}

/** The notice for a hold that ended without the cashier releasing it. `cancelled` is set if its event was cancelled. */
export function holdEndedNotice(
  lines: readonly TicketLine[],
  cancelled: boolean,
  leftMs: number,
  timeZone: string,
): Notice {
  if (cancelled && lines[0])
    return { tone: 'warn', ...tillText.cancelledMeanwhile(performanceName(lines[0], timeZone)) }
  // Allow for the fact that the page finds out about a deadline slightly late.
  const what = leftMs > 5_000 ? tillText.endedEarly : tillText.holdEnded.what
  return withHoldAgain({ tone: 'warn', ...tillText.holdEnded, what }, lines)
}

/** The notice for a basket that the cashier released. */
export function letGoNotice(all: readonly TicketLine[], besides: BasketExtras): Notice {
  const picked = pickedCount(besides.picks)
  const notice = withHoldAgain({ tone: 'warn', ...tillText.letGo(all.length + picked) }, all)
  const lines = singlesOf(all)
  const rest = picked + besides.goods.length
  if (all.length > 0 && lines.length + rest === 0) return notice
  const label =
    lines.length > 0
      ? tillText.holdAgain(lines.length + picked)
      : picked > 0 || all.length === 0
        ? tillText.takeAgain(picked || rest)
        : tillText.extrasAgain
  return { ...notice, remedy: { does: 'hold-again', lines, besides, label } }
}

/** Excludes season tickets, because holding their dates again would turn them into full-price single tickets. */
const singlesOf = (lines: readonly TicketLine[]) => lines.filter(line => !line.season)

export function withHoldAgain(told: Notice, all: readonly TicketLine[]): Notice {
  const lines = singlesOf(all)
  const notice =
    lines.length < all.length
      ? { ...told, what: `${told.what} ${tillText.seasonAgain}`, ...(lines.length === 0 && { next: '' }) }
      : told
  if (lines.length === 0) return notice
  return { ...notice, remedy: { does: 'hold-again', lines, label: tillText.holdAgain(lines.length) } }
}
