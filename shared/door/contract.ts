import { eventIterator } from '@orpc/contract'
import { z } from 'zod'
import { id } from '../base/ids'
import { reads, withoutCluster, writes } from '../contract/procedure'
import { refusing } from '../contract/refusals'
import { doorResult, way } from './entry'

const seat = z.object({
  areaName: z.string(),
  placeLabel: z.string(),
  door: z.string().optional(),
  priceName: z.string(),
})
export type DoorSeat = z.infer<typeof seat>

/** When and where somebody went through. `till` is the till's name. */
const passed = z.object({ at: z.string(), door: z.string().optional(), till: z.string() })
export type Passed = z.infer<typeof passed>

const performance = z.object({ eventId: z.string(), name: z.string(), start: z.string() })

export const verdict = z.object({
  result: doorResult,
  /** For `ask`: the venue's question for this price, or else what only the cluster could tell. */
  question: z.string().optional(),
  doubt: z.enum(['key', 'paid', 'left', 'gone', 'old-paper', 'old-door']).optional(),
  /** The ticket is genuine, and newer than the door's list. */
  isUnlisted: z.boolean().optional(),
  /** The seat that the guest has now, whatever the paper shows. */
  seat: seat.optional(),
  /** The ticket was given back, and another guest has its seat now. */
  isSeatSoldAgain: z.boolean().optional(),
  /** For `refunded`: it is another system's ticket, and a list of that system has it as cancelled. */
  isWithdrawn: z.boolean().optional(),
  /** For `refunded`: it was a reservation, and its place was freed. */
  isReleased: z.boolean().optional(),
  /** The barcode is the only one of its party, and these other tickets of it are not in. */
  companions: z.array(z.string()).optional(),
  number: z.string().optional(),
  name: z.string().optional(),
  used: passed.optional(),
  /** The one that the ticket is for, if this door does not admit to it. */
  performance: performance.optional(),
  /** The door admits to nothing now, so the usher cannot overrule it. */
  isFinal: z.boolean().optional(),
  /** For `out`: the ticket does not let the guest in again. */
  isForGood: z.boolean().optional(),
})
export type DoorVerdict = z.infer<typeof verdict>

const party = z.object({
  orderId: z.string(),
  eventId: z.string(),
  number: z.string(),
  name: z.string().optional(),
  isPaid: z.boolean(),
  /** A blank that was sold for this day, and so counts as in. One without a place has no `tickets`. */
  needsNoScan: z.boolean().optional(),
  tickets: z.array(seat.extend({ ticketId: z.string(), used: passed.optional() })),
})
export type DoorParty = z.infer<typeof party>

/** Of the paid tickets that are valid on the day: all, those that came, and those of them that have not gone out. */
const tally = z.object({ sold: z.number(), came: z.number(), inside: z.number() })
export type DoorTally = z.infer<typeof tally>

export const doorChoice = z.object({
  /** Without it, the door admits to all of today's performances. */
  eventId: id.optional(),
  /** A door of the hall's plan. With it, tickets that name another door are sent there. */
  door: z.string().min(1).max(80).optional(),
  /** What this till sells for the performance counts as in. */
  admitsSales: z.boolean(),
})
export type DoorChoice = z.infer<typeof doorChoice>

const doorState = z.object({
  /** Absent while the door is closed. */
  choice: doorChoice.optional(),
  performances: z.array(
    performance.extend({
      doors: z.array(z.string()),
      calledOff: doorResult.extract(['cancelled', 'postponed']).optional(),
    }),
  ),
  /** The chosen performance, if it has been postponed to a later day. */
  postponed: performance.optional(),
  /** The chosen performance does not take place. */
  isCancelled: z.boolean().optional(),
  /** The performance whose start is nearest. */
  nextId: z.string().optional(),
  timeZone: z.string(),
  isAlone: z.boolean(),
  /** When the list was last known to be whole. Absent if this till has none. */
  listAt: z.string().optional(),
  /** Passages that the cluster does not have yet. */
  waiting: z.number(),
  /** Guests may come in again, or their performance was called off. */
  scansOut: z.boolean(),
  tally,
  /** The people in the venue, also those without a valid ticket. */
  heads: z.number(),
  /** Where phones connect, each with tonight's code. */
  phoneAddresses: z.array(z.string()),
})
export type DoorState = z.infer<typeof doorState>

const doorNotice = z.object({
  /** The door works without a sign-in now. */
  isOffered: z.boolean(),
  /** The performances to which this till's sales admit, by name. */
  admitsSalesTo: z.array(z.string()),
})
export type DoorNotice = z.infer<typeof doorNotice>

/** The page draws `scanId`; asking again with it records nothing twice. `despite` is the result that the usher overrules. */
const request = z.strictObject({ scanId: id.max(100), way, despite: doorResult.optional() })
const verdicts = z.looseObject({ verdicts: z.array(verdict) })
const nothing = z.looseObject({})

/** What an open door answers to anybody, also on a phone. A closed one refuses all but `state` with `NOT_SIGNED_IN`. */
export const ushersContract = {
  /** It comes every second, so that a phone notices a dead line. */
  state: withoutCluster.output(eventIterator(doorState)),
  /** `readings` are the ways in which the scanner's keys can be read. */
  scan: withoutCluster
    .input(request.extend({ readings: z.array(z.string().max(400)).min(1).max(6) }))
    .output(verdicts),
  /** By three letters of a name, an order's number, or a seat. A seat gives its ticket alone. `calledOff` have come in vain. */
  find: withoutCluster.input(z.strictObject({ text: z.string().max(80) })).output(
    z.looseObject({
      parties: z.array(party),
      calledOff: z.array(verdict).optional(),
      /** The ticket for the typed seat was refunded or exchanged. */
      isSeatGivenBack: z.boolean().optional(),
      /** The text is a barcode of another system. It is checked like a scan. */
      isOldCode: z.boolean().optional(),
      more: z.boolean(),
    }),
  ),
  /** Lets some of a party through without a scan. */
  admit: withoutCluster
    .input(
      request.extend({ orderId: id, eventId: id, ticketIds: z.array(z.string().max(200)).min(1).max(2_000) }),
    )
    .output(verdicts),
  /** Takes back all that this door recorded under a `scanId`. Asking again changes nothing. */
  takeBack: withoutCluster
    .input(request.pick({ scanId: true }))
    .output(z.looseObject({ isOvertaken: z.boolean().optional() }))
    .errors(refusing('NOT_FOUND')),
}

/** This till's door. A cashier opens it for the night; while the cluster does not answer, anybody at the till may. */
export const doorContract = {
  ...ushersContract,
  notice: withoutCluster.output(eventIterator(doorNotice)),
  open: withoutCluster.input(doorChoice.strict()).output(nothing).errors(refusing('NOT_FOUND')),
  close: withoutCluster.output(nothing),
  /** Switching them off ends tonight's code. */
  setPhones: withoutCluster.input(z.strictObject({ areOn: z.boolean() })).output(nothing),
}

const exception = passed.extend({
  scanId: z.string(),
  why: z.string(),
  isOverruled: z.boolean(),
  by: z.string().optional(),
  before: passed.optional(),
  orderId: z.string(),
  ...verdict.pick({ seat: true, number: true, name: true }).shape,
})
export type DoorException = z.infer<typeof exception>

const entries = z.object({
  /** Absent for a performance after tomorrow. */
  tally: tally.optional(),
  heads: z.number(),
  /** The latest first. */
  exceptions: z.array(exception),
  allowsReentry: z.boolean(),
  prices: z.array(z.object({ priceType: z.string(), name: z.string(), question: z.string() })),
})
export type DoorEntries = z.infer<typeof entries>

/** A paid order of which somebody has not come. `seats` are theirs, and `tickets` counts the whole party. */
const noShow = party.pick({ orderId: true, number: true, name: true }).extend({
  phone: z.string().optional(),
  seats: z.array(seat),
  tickets: z.number(),
})
export type NoShow = z.infer<typeof noShow>

/** What all doors have done at a performance, and their rules. */
export const entriesContract = {
  of: reads('cashier')
    .input(z.strictObject({ eventId: id }))
    .output(eventIterator(entries)),
  /** By surname. */
  noShows: reads('cashier')
    .input(z.strictObject({ eventId: id }))
    .output(z.looseObject({ parties: z.array(noShow) })),
  setReentry: writes('manager')
    .input(z.strictObject({ eventId: id, isAllowed: z.boolean() }))
    .output(nothing)
    .errors(refusing('NOT_FOUND', 'EDITED_MEANWHILE')),
  /** For a price type, at every performance. An empty question removes it. */
  setQuestion: writes('manager')
    .input(z.strictObject({ priceType: id, question: z.string().trim().max(60) }))
    .output(nothing)
    .errors(refusing('EDITED_MEANWHILE')),
}
