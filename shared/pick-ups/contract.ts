import { eventIterator } from '@orpc/contract'
import { z } from 'zod'
import { id } from '../base/ids'
import { reads, writes } from '../contract/procedure'
import { refusing } from '../contract/refusals'
import { pickUp } from './pick-up'

const ofEvent = z.strictObject({ eventId: id })
const ofOrder = z.strictObject({ orderId: id })
const done = z.looseObject({})
const changes = writes('cashier').errors(refusing('NOT_FOUND', 'ORDER_IS', 'EDITED_MEANWHILE', 'DISK_FAILED'))

/** `isPrinting`: this till is printing the envelopes. */
const pickUpList = z.looseObject({ rows: z.array(pickUp), isPrinting: z.boolean() })
export type CollectionList = z.infer<typeof pickUpList>

/** Where the cashier finds the tickets. `gone` means they have already been collected. */
const source = z.enum(['envelope', 'printer', 'document', 'gone'])

/** The envelopes in a PDF, each with a hash of its tickets as they appear in the PDF. */
const envelopes = z.array(z.object({ orderId: id, name: z.string(), hash: z.string().max(64) }))
export type EnvelopesInPdf = z.infer<typeof envelopes>

export const pickUpsContract = {
  /** A live, alphabetical list of a performance's orders for collection. Includes named orders that already have their tickets. */
  list: reads('cashier').input(ofEvent).output(eventIterator(pickUpList)),
  /** A live view of one order's collection status. Orders without a name or without tickets have no such status. */
  ofOrder: reads('cashier')
    .input(ofOrder)
    .output(
      eventIterator(z.looseObject({ row: pickUp.optional(), hasSpareEnvelope: z.boolean().optional() })),
    ),
  /** Marks the customer as called, or clears that mark. */
  markCall: changes.input(ofOrder.extend({ isCalled: z.boolean() })).output(done),
  /** Records, once only, that a paid order was collected. Prints its tickets unless they are already in an envelope. */
  handOut: changes.input(ofOrder.extend({ operationId: id })).output(z.looseObject({ from: source })),
  /** Records that a paid order's printed tickets are waiting at the box office. Also undoes `handOut`. */
  leave: changes.input(ofOrder).output(z.looseObject({ isPrinted: z.boolean() })),
  /** Starts printing the missing envelopes in alphabetical order, and returns immediately. */
  print: writes('cashier').input(ofEvent).output(done).errors(refusing('NO_PRINTER')),
  /** Stops after the envelope that is being printed. */
  stopPrinting: reads('cashier').input(ofEvent).output(done),
  /** The missing envelopes as a PDF. If none is missing, the PDF contains all uncollected envelopes and `envelopes` is empty. */
  document: changes
    .input(ofEvent)
    .output(z.looseObject({ fileName: z.string(), base64: z.string(), envelopes }))
    .errors(refusing('TICKET_KEY_REVOKED')),
  /** Records that a PDF's envelopes were printed. `toDiscard` lists those whose tickets have since been changed or collected. */
  markPrinted: changes
    .input(z.strictObject({ envelopes }))
    .output(z.looseObject({ toDiscard: z.array(z.string()) })),
}
