import { businessDays, dayNumber, dayText } from '#shared/base/business-day'
import type { Passed } from '#shared/door/contract'
import type { Passage } from '#shared/door/entry'
import type { ListedOrder } from '#shared/door/listed-order'
import { isListed } from '#shared/events/event'
import type { KeyValue } from '../../../cluster/etcd/model'
import { keyspace } from '../../../data/keyspace'
import type { Clock } from '../../../platform/clock'
import { type DoorVenue, noVenue, type DoorPerformance } from './venue'

export interface ListedEntry {
  passages: Passage[]
  revision: number
}

/** No result depends on a clock that is off by less. */
export const clockSlackMs = 2 * 3_600_000

const isOn = ({ start, end = start }: DoorPerformance, nowMs: number) =>
  Date.parse(start) - 2 * clockSlackMs <= nowMs && nowMs <= Date.parse(end) + clockSlackMs

/** All that a door decides by: the tickets of today and tomorrow, and who is in. */
export class DoorList {
  house = noVenue
  orders = new Map<string, ListedOrder>()
  /** By key. */
  entries = new Map<string, ListedEntry>()
  /** The performances whose orders it has all of, and when that was last known to be so. */
  whole: { eventIds: string[]; atMs: number } | undefined
  /** How far the venue's clock was ahead of this computer's. */
  aheadMs = 0
  /** The disk has an older one. */
  isChanged = false
  /** For a list of orders: each blank by the order that has taken over from it. */
  private takenOver = new WeakMap<object, Map<string | undefined, ListedOrder['blank']>>()
  private momentOf = businessDays(noVenue.timeZone)

  constructor(private readonly clock: Clock) {}

  setHouse(venue: DoorVenue): void {
    this.house = venue
    this.momentOf = businessDays(venue.timeZone, venue.dayStartsAt)
    this.isChanged = true
  }

  takeOrder(order: ListedOrder): void {
    if (order.steps < (this.orders.get(order.orderId)?.steps ?? 0)) return
    this.orders.set(order.orderId, order)
    if (order.blank) this.takenOver.delete(this.orders)
    this.isChanged = true
  }

  /** For an order that the cluster lacks. Only an import is ever taken back; any other was lost in a restore, and stays. */
  dropImported(orderId: string): void {
    if (this.orders.get(orderId)?.oldPapers) this.isChanged = this.orders.delete(orderId)
  }

  takeEntry({ key, value, modRevision: revision }: KeyValue, into = this.entries): void {
    if (revision <= (into.get(key)?.revision ?? 0)) return
    const decoded = keyspace.entry.decode(value)
    if (decoded.ok) into.set(key, { passages: decoded.value.passages, revision })
    this.isChanged = true
  }

  now = (): number => this.clock.now() + this.aheadMs

  today = (shiftMs = 0): number => this.momentOf(this.now() + shiftMs).day

  performance = (eventId: string | undefined) => this.house.performances.find(performance => performance.eventId === eventId)

  till = (terminalId: string) => this.house.tills.find(till => till.terminalId === terminalId)

  passed = ({ at, door, terminalId }: Passage): Passed => ({
    at,
    door,
    till: this.till(terminalId)?.name ?? terminalId,
  })

  /** The performances that a door can be opened for. One that was postponed today may still have guests to let out. */
  near(): DoorPerformance[] {
    const [today, now] = [this.today(), this.now()]
    return this.house.performances.filter(
      performance =>
        (performance.firstDay <= today + 1 && (performance.lastDay >= today || isListed(performance, now))) || this.hasLeftToday(performance),
    )
  }

  /** Those that should have been today. Their guests may still come to the door. */
  calledOff(): DoorPerformance[] {
    const [today, ofToday] = [this.today(), this.admitting(undefined)]
    return this.house.performances.filter(performance =>
      ofToday.includes(performance)
        ? performance.isCancelled
        : performance.oldDay === today && (performance.isCancelled || this.awaitsNewDate(performance)),
    )
  }

  /** The chosen performance, or else all of today. */
  admitting(eventId: string | undefined): DoorPerformance[] {
    const [today, now] = [this.today(), this.now()]
    return this.house.performances.filter(performance =>
      eventId
        ? performance.eventId === eventId && !this.awaitsNewDate(performance)
        : (performance.firstDay <= today && today <= performance.lastDay) || isOn(performance, now),
    )
  }

  /** Those whose guests may be in the house: the ones that a door admits to, and those that were called off today. */
  hosting(eventId: string | undefined): DoorPerformance[] {
    const calledOff = this.calledOff().filter(cancellation => !eventId || cancellation.eventId === eventId)
    return [...new Set([...this.admitting(eventId), ...calledOff])]
  }

  /** Whether it should have been today, and has gone to a later day. */
  private hasLeftToday = (performance: DoorPerformance): boolean =>
    performance.oldDay === this.today() && this.today() < performance.firstDay && !isOn(performance, this.now())

  /** Whether its guests are being sent home. */
  isOff = (performance: DoorPerformance): boolean => performance.isCancelled || this.hasLeftToday(performance)

  /** The day on which those came in who are in the venue now. */
  nightOf = (performance: DoorPerformance, ticketType?: string): string =>
    this.hasLeftToday(performance) ? dayText(this.today()) : this.dayOf(performance, ticketType).day

  /** The blank whose guest the order stands for. A clash passes its guest on to the order that gives them a place. */
  private blankOf(order: ListedOrder): ListedOrder['blank'] {
    const seats = (next: ListedOrder | undefined, manualTicket: ListedOrder['blank']) =>
      next?.tickets.some(({ eventId }) => eventId === manualTicket?.eventId)
    if (order.blank)
      return seats(this.orders.get(order.blank.goesOnIn ?? ''), order.blank) ? undefined : order.blank
    const manualTickets =
      this.takenOver.get(this.orders) ??
      new Map(
        [...this.orders.values()].flatMap(({ blank: manualTicket }) =>
          manualTicket ? [[manualTicket.goesOnIn, manualTicket] as const] : [],
        ),
      )
    this.takenOver.set(this.orders, manualTickets)
    const manualTicket = manualTickets.get(order.orderId)
    return manualTicket && seats(order, manualTicket) ? manualTicket : undefined
  }

  /** Whether the order is a blank whose guest came in without a scan, on that day. */
  cameUnscanned(order: ListedOrder, performance: DoorPerformance): boolean {
    const manualTicket = this.blankOf(order)
    if (!manualTicket?.isInUse || manualTicket.eventId !== performance.eventId) return false
    const day = this.hasLeftToday(performance) ? this.today() : this.dayAt(performance.start)
    return this.dayAt(manualTicket.soldFor ?? performance.start) === day
  }

  /** A postponed performance admits nobody before its new day, so that no ticket is used up on the old one. */
  awaitsNewDate = (performance: DoorPerformance): boolean =>
    performance.isPostponed && !performance.isCancelled && this.today() < performance.firstDay && !isOn(performance, this.now())

  /** A blank counts as in on the day that it was sold for. On a new date its guest has yet to come. */
  needsNoScan(order: ListedOrder, { eventId, start }: Pick<DoorPerformance, 'eventId' | 'start'>): boolean {
    const manualTicket = this.blankOf(order)
    return (
      manualTicket?.eventId === eventId && this.dayAt(manualTicket.soldFor ?? start) === this.dayAt(start)
    )
  }

  /** Whether an entry is of the performance as it is dated now, and not of a night that was given up. */
  isEntryOf(key: string, { eventId, start }: Pick<DoorPerformance, 'eventId' | 'start'>): boolean {
    const [of, day = ''] = keyspace.entry.parts(key) ?? []
    return of === eventId && dayNumber(day) >= this.dayAt(start)
  }

  private dayAt = (at: string): number => this.momentOf(Date.parse(at)).day

  /** The day on which a ticket counts now. For a single performance that is its own, whatever the clock says. */
  dayOf({ firstDay, lastDay, passes }: DoorPerformance, ticketType?: string): { day: string; isValid: boolean } {
    const within = (shiftMs: number) => Math.min(lastDay, Math.max(firstDay, this.today(shiftMs)))
    const days = firstDay < lastDay ? passes.find(pass => pass.ticketType === ticketType)?.days : undefined
    const valid = days && [0, -clockSlackMs, clockSlackMs].map(within).find(day => days.includes(day))
    return { day: dayText(valid ?? within(0)), isValid: !days || valid !== undefined }
  }
}
