import { businessDays, dayNumber, dayText } from '#shared/base/business-day'
import type { Passed } from '#shared/door/contract'
import type { Passage } from '#shared/door/entry'
import type { ListedOrder } from '#shared/door/listed-order'
import { isListed } from '#shared/events/event'
import type { KeyValue } from '../../../cluster/etcd/model'
import { keyspace } from '../../../data/keyspace'
import type { Clock } from '../../../platform/clock'
import { type DoorPerformance, type DoorVenue, noVenue } from './venue'

export interface ListedEntry {
  passages: Passage[]
  revision: number
}

/** A clock error smaller than this never affects a result. */
export const clockSlackMs = 2 * 3_600_000

const isOn = ({ start, end = start }: DoorPerformance, nowMs: number) =>
  Date.parse(start) - 2 * clockSlackMs <= nowMs && nowMs <= Date.parse(end) + clockSlackMs

/** All the data that a door needs: today's and tomorrow's tickets, and who has been admitted. */
export class DoorList {
  house = noVenue
  orders = new Map<string, ListedOrder>()
  /** The entries, indexed by their key. */
  entries = new Map<string, ListedEntry>()
  /** The performances whose orders are fully loaded, and when that was last confirmed. */
  whole: { eventIds: string[]; atMs: number } | undefined
  /** The venue clock's last offset. It is saved with the list, because a door may restart without the cluster. */
  aheadMs = 0
  /** Whether the list has changed since it was saved to disk. */
  isChanged = false
  /** Maps each replacement order to the manual ticket that it replaced. Cached per set of orders. */
  private takenOver = new WeakMap<object, Map<string | undefined, ListedOrder['blank']>>()
  private momentOf = businessDays(noVenue.timeZone)

  constructor(private readonly clock: Clock) {}

  setVenue(venue: DoorVenue): void {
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

  /** Only imported orders are ever removed. Any other missing order was lost in a restore and stays on the list. */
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

  performance = (eventId: string | undefined) =>
    this.house.performances.find(performance => performance.eventId === eventId)

  till = (terminalId: string) => this.house.tills.find(till => till.terminalId === terminalId)

  passed = ({ at, door, terminalId }: Passage): Passed => ({
    at,
    door,
    till: this.till(terminalId)?.name ?? terminalId,
  })

  /** The performances that a door can be opened for. One that was postponed today may still have customers to let out. */
  near(): DoorPerformance[] {
    const [today, now] = [this.today(), this.now()]
    return this.house.performances.filter(
      performance =>
        (performance.firstDay <= today + 1 && (performance.lastDay >= today || isListed(performance, now))) ||
        this.hasLeftToday(performance),
    )
  }

  /** The cancelled or postponed performances that were due today. Their customers may still come to the door. */
  calledOff(): DoorPerformance[] {
    const [today, ofToday] = [this.today(), this.admitting(undefined)]
    return this.house.performances.filter(performance =>
      ofToday.includes(performance)
        ? performance.isCancelled
        : performance.oldDay === today && (performance.isCancelled || this.awaitsNewDate(performance)),
    )
  }

  /** The chosen performance, or all of today's if none is chosen. */
  admitting(eventId: string | undefined): DoorPerformance[] {
    const [today, now] = [this.today(), this.now()]
    return this.house.performances.filter(performance =>
      eventId
        ? performance.eventId === eventId && !this.awaitsNewDate(performance)
        : (performance.firstDay <= today && today <= performance.lastDay) || isOn(performance, now),
    )
  }

  /** The performances whose customers may be inside: those that a door is open for, and those cancelled or postponed today. */
  hosting(eventId: string | undefined): DoorPerformance[] {
    const calledOff = this.calledOff().filter(cancellation => !eventId || cancellation.eventId === eventId)
    return [...new Set([...this.admitting(eventId), ...calledOff])]
  }

  /** Whether the performance was due today and has moved to a later day. */
  private hasLeftToday = (performance: DoorPerformance): boolean =>
    performance.oldDay === this.today() &&
    this.today() < performance.firstDay &&
    !isOn(performance, this.now())

  /** Whether the performance's customers are being sent home. */
  isOff = (performance: DoorPerformance): boolean => performance.isCancelled || this.hasLeftToday(performance)

  /** The day on which the people now in the venue were admitted. */
  nightOf = (performance: DoorPerformance, ticketType?: string): string =>
    this.hasLeftToday(performance) ? dayText(this.today()) : this.dayOf(performance, ticketType).day

  /** This order's manual ticket. After a double sale, the customer is represented by the order that gives them a place. */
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

  /** Whether the order is a manual ticket whose customer was admitted without a scan on that day. */
  cameUnscanned(order: ListedOrder, performance: DoorPerformance): boolean {
    const manualTicket = this.blankOf(order)
    if (!manualTicket?.isInUse || manualTicket.eventId !== performance.eventId) return false
    const day = this.hasLeftToday(performance) ? this.today() : this.dayAt(performance.start)
    return this.dayAt(manualTicket.soldFor ?? performance.start) === day
  }

  /** A postponed performance admits no one before its new day, so that no ticket is used up on the old one. */
  awaitsNewDate = (performance: DoorPerformance): boolean =>
    performance.isPostponed &&
    !performance.isCancelled &&
    this.today() < performance.firstDay &&
    !isOn(performance, this.now())

  /**
   * A manual ticket counts as admitted on the day that it was sold for. If the date changes, its customer counts as not
   * yet arrived.
   */
  needsNoScan(order: ListedOrder, { eventId, start }: Pick<DoorPerformance, 'eventId' | 'start'>): boolean {
    const manualTicket = this.blankOf(order)
    return (
      manualTicket?.eventId === eventId && this.dayAt(manualTicket.soldFor ?? start) === this.dayAt(start)
    )
  }

  /** Whether an entry belongs to the performance's current date, rather than to an abandoned one. */
  isEntryOf(key: string, { eventId, start }: Pick<DoorPerformance, 'eventId' | 'start'>): boolean {
    const [of, day = ''] = keyspace.entry.parts(key) ?? []
    return of === eventId && dayNumber(day) >= this.dayAt(start)
  }

  private dayAt = (at: string): number => this.momentOf(Date.parse(at)).day

  /** The day to which a ticket applies now. For a single performance, this is the performance's day regardless of the clock. */
  dayOf(
    { firstDay, lastDay, passes }: DoorPerformance,
    ticketType?: string,
  ): { day: string; isValid: boolean } {
    const within = (shiftMs: number) => Math.min(lastDay, Math.max(firstDay, this.today(shiftMs)))
    const days = firstDay < lastDay ? passes.find(pass => pass.ticketType === ticketType)?.days : undefined
    const valid = days && [0, -clockSlackMs, clockSlackMs].map(within).find(day => days.includes(day))
    return { day: dayText(valid ?? within(0)), isValid: !days || valid !== undefined }
  }
}
