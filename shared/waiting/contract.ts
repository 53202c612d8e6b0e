import { eventIterator } from '@orpc/contract'
import { z } from 'zod'
import { id, nameId } from '../base/ids'
import { reads, writes, writesStep } from '../contract/procedure'
import { refusing } from '../contract/refusals'
import { phoneNumber } from '../customers/phone-number'
import { instant } from '../events/event'
import { approval } from '../users/approvals-contract'
import { callOutcome, offerMinutes, wished } from './entry'

/** An offer stays `to-call` until the mail server accepts the email or a cashier records a call. */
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
  /** The reservation made for this entry. */
  orderId: z.string().optional(),
  /**
   * When the entry's reservation was released, and its status at the time. `coming`: the customer had accepted but was
   * late, and the places were needed. `declined`: the offer was ended early. `gave-back`: the customer had bought tickets
   * but no longer has any.
   */
  lapse: z
    .looseObject({
      at: instant,
      why: z.enum(['to-call', 'mailed', ...callOutcome.options, 'declined', 'gave-back']),
    })
    .optional(),
  /** Set while the entry's reservation is open. */
  offer: z
    .looseObject({
      until: instant.optional(),
      places: z.array(z.looseObject({ areaName: z.string(), placeLabel: z.string() })),
      totalMinor: z.number(),
      /** The customers whose overdue reservations were released for this offer. */
      takenFrom: z.array(z.string()).optional(),
    })
    .optional(),
})
export type WaitingListRow = z.infer<typeof waitingListRow>

const bypass = z.looseObject({ terminalId: z.string(), until: instant })

const waitingList = z.looseObject({
  /** In queue order. */
  wishes: z.array(waitingListRow),
  doorsAt: instant,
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
  /** When offers become restricted to people in the foyer, and how many places those people are waiting for. */
  foyer: z.looseObject({ from: instant, places: z.number() }).optional(),
  offered: z.number(),
  toCall: z.number(),
  /** Parties in the foyer who have not yet been told about their offer. They are not included in `toCall`. */
  toCallOut: z.number().optional(),
  /** Parties in the foyer whose offer expired before they were called. */
  missedInFoyer: z.number().optional(),
  bypass: bypass.optional(),
})
export type ListFigures = z.infer<typeof listFigures>

const ofEvent = z.strictObject({ eventId: id })
const ofEntry = ofEvent.extend({ operationId: id, username: nameId })
const done = z.looseObject({})
const cannotEdit = refusing('WAITING_REFUSED', 'NOT_FOUND', 'EDITED_MEANWHILE', 'LIMIT_EXCEEDED')
const cannotChangeOffer = { ...cannotEdit, ...refusing('APPROVAL_NEEDED', 'ORDER_IS', 'DISK_FAILED') }

/** Waiting lists for performances. The tills make offers automatically. */
export const waitingContract = {
  /** Live figures for every performance that has a waiting list. */
  figures: reads('cashier').output(eventIterator(z.looseObject({ lists: z.array(listFigures) }))),
  list: reads('cashier').input(ofEvent).output(eventIterator(waitingList)).errors(refusing('NOT_FOUND')),

  /**
   * Adds a customer to the end of the list, even if they had an earlier offer that has ended. `phone` overrides their
   * saved number.
   */
  enter: writes('cashier')
    .input(ofEntry.extend({ ...wished.shape, phone: phoneNumber.optional(), isHere: z.boolean().optional() }))
    .output(done)
    .errors(cannotEdit),
  /** Changes an entry that has no open offer. It keeps its position in the queue. */
  amend: writes('cashier')
    .input(ofEntry.extend({ ...wished.shape, phone: phoneNumber.optional() }))
    .output(done)
    .errors(cannotEdit),
  /** Records whether a customer is in the foyer. A customer whose offer has lapsed regains their old position by turning up. */
  setHere: writes('cashier')
    .input(ofEntry.extend({ isHere: z.boolean() }))
    .output(done)
    .errors({ ...cannotChangeOffer, ...refusing('IN_THE_PAST') }),
  /** Records a call about an open offer. If the customer is coming, the reservation is extended. */
  noteCall: writes('cashier')
    .input(ofEntry.extend({ outcome: callOutcome }))
    .output(done)
    .errors({ ...cannotChangeOffer, ...refusing('IN_THE_PAST') }),
  /** Ends an open offer now, so that its places go to the next in line. */
  passOn: writes('cashier').input(ofEntry).output(done).errors(cannotChangeOffer),
  /** Removes an entry that has no open offer. */
  remove: writes('cashier').input(ofEntry).output(done).errors(cannotEdit),

  /**
   * Lets this till bypass the list for one sale or for a few minutes. No offers are made during that time. The approval
   * is `about` the event. `takeFrom` names a customer whose open offer is withdrawn but who keeps their position in the
   * queue.
   */
  bypass: writesStep('list-bypassed')
    .input(ofEvent.extend({ operationId: id, takeFrom: nameId.optional(), approval: approval.optional() }))
    .output(done)
    .errors(cannotChangeOffer),
  endBypass: writes('cashier').input(ofEvent).output(done).errors(cannotEdit),

  /** Applies to the whole venue. Open offers keep their deadlines. */
  setOfferTime: writes('manager')
    .input(z.strictObject({ minutes: offerMinutes }))
    .output(done)
    .errors(refusing('EDITED_MEANWHILE')),
}
