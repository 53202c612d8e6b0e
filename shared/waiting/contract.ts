import { eventIterator } from '@orpc/contract'
import { z } from 'zod'
import { id, nameId } from '../base/ids'
import { reads, writes, writesStep } from '../contract/procedure'
import { refusing } from '../contract/refusals'
import { phoneNumber } from '../customers/phone-number'
import { instant } from '../events/event'
import { approval } from '../users/approvals-contract'
import { callOutcome, offerMinutes, wished } from './entry'

/** An offer is `to-call` until the mail server has taken its email, or a cashier has noted a call. */
const status = z.enum(['waiting', 'to-call', 'mailed', ...callOutcome.options, 'bought', 'lapsed'])
export type WaitingStatus = z.infer<typeof status>

const waitingListRow = z.looseObject({
  ...wished.shape,
  username: z.string(),
  name: z.string(),
  phone: z.string().optional(),
  email: z.string().optional(),
  isHere: z.boolean(),
  standing: status,
  /** The reservation that was made for the wish. */
  orderId: z.string().optional(),
  /**
   * When that reservation was released, and how it stood then. `coming`: the guest had accepted, was late, and somebody
   * needed the places. `declined`: it was ended before its time. `gave-back`: the guest had bought, and has no ticket now.
   */
  lapse: z
    .looseObject({
      at: instant,
      why: z.enum(['to-call', 'mailed', ...callOutcome.options, 'declined', 'gave-back']),
    })
    .optional(),
  /** While that reservation is open. */
  offer: z
    .looseObject({
      until: instant.optional(),
      places: z.array(z.looseObject({ areaName: z.string(), placeLabel: z.string() })),
      totalMinor: z.number(),
      /** Whose overdue reservations were released for it. */
      takenFrom: z.array(z.string()).optional(),
    })
    .optional(),
})
export type WaitingListRow = z.infer<typeof waitingListRow>

const bypass = z.looseObject({ terminalId: z.string(), until: instant })

const waitingList = z.looseObject({
  /** The first in line first. */
  wishes: z.array(waitingListRow),
  doorsAt: instant,
  /** How many free places are for wheelchairs and companions. */
  accessibleLeft: z.number().optional(),
  offerMinutes: z.number(),
  ticketTypes: z.array(z.looseObject({ type: z.string(), name: z.string(), isSeated: z.boolean() })),
  bypass: bypass.optional(),
})
export type WaitingList = z.infer<typeof waitingList>

/** `waiting`, `offered` and `toCall` count parties. */
const listFigures = z.looseObject({
  eventId: z.string(),
  waiting: z.number(),
  places: z.number(),
  /** From when only the people in the foyer get offers, and how many places they wait for. */
  foyer: z.looseObject({ from: instant, places: z.number() }).optional(),
  offered: z.number(),
  toCall: z.number(),
  /** Parties in the foyer who have yet to hear of their offer. They are not among `toCall`. */
  toCallOut: z.number().optional(),
  /** Parties in the foyer whose offer ran out before anybody had called them. */
  missedInFoyer: z.number().optional(),
  bypass: bypass.optional(),
})
export type ListFigures = z.infer<typeof listFigures>

const ofEvent = z.strictObject({ eventId: id })
const ofEntry = ofEvent.extend({ operationId: id, username: nameId })
const done = z.looseObject({})
const cannotEdit = refusing('WAITING_REFUSED', 'NOT_FOUND', 'EDITED_MEANWHILE', 'LIMIT_EXCEEDED')
const cannotChangeOffer = { ...cannotEdit, ...refusing('APPROVAL_NEEDED', 'ORDER_IS', 'DISK_FAILED') }

/** The people who wait for places of a performance. The tills make the offers by themselves. */
export const waitingContract = {
  /** Every performance that has a list, live. */
  figures: reads('cashier').output(eventIterator(z.looseObject({ lists: z.array(listFigures) }))),
  list: reads('cashier').input(ofEvent).output(eventIterator(waitingList)).errors(refusing('NOT_FOUND')),

  /** Puts a customer at the end of the list, also after an offer that is over. `phone` goes before the record's. */
  enter: writes('cashier')
    .input(ofEntry.extend({ ...wished.shape, phone: phoneNumber.optional(), isHere: z.boolean().optional() }))
    .output(done)
    .errors(cannotEdit),
  /** Changes a wish without an open offer. It keeps its turn. */
  amend: writes('cashier')
    .input(ofEntry.extend({ ...wished.shape, phone: phoneNumber.optional() }))
    .output(done)
    .errors(cannotEdit),
  /** Notes who stands in the foyer. Somebody whose offer has lapsed gets their old turn back by coming. */
  setHere: writes('cashier')
    .input(ofEntry.extend({ isHere: z.boolean() }))
    .output(done)
    .errors({ ...cannotChangeOffer, ...refusing('IN_THE_PAST') }),
  /** Notes a call about an open offer. For somebody who is coming, the reservation is extended. */
  noteCall: writes('cashier')
    .input(ofEntry.extend({ outcome: callOutcome }))
    .output(done)
    .errors({ ...cannotChangeOffer, ...refusing('IN_THE_PAST') }),
  /** Ends an open offer now, so that its places go to the next in line. */
  passOn: writes('cashier').input(ofEntry).output(done).errors(cannotChangeOffer),
  /** Takes a wish without an open offer off the list. */
  remove: writes('cashier').input(ofEntry).output(done).errors(cannotEdit),

  /**
   * Lets this till sell past the list, for one sale or some minutes. No offers are made meanwhile. The approval is
   * `about` the event. `takeFrom` names a customer whose open offer is taken back, and who keeps their turn.
   */
  bypass: writesStep('list-bypassed')
    .input(ofEvent.extend({ operationId: id, takeFrom: nameId.optional(), approval: approval.optional() }))
    .output(done)
    .errors(cannotChangeOffer),
  endBypass: writes('cashier').input(ofEvent).output(done).errors(cannotEdit),

  /** For the whole venue. Open offers keep their ends. */
  setOfferTime: writes('manager')
    .input(z.strictObject({ minutes: offerMinutes }))
    .output(done)
    .errors(refusing('EDITED_MEANWHILE')),
}
