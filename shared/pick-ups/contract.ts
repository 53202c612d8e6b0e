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

/** Where the cashier finds the tickets. `gone`: somebody has got them before. */
const source = z.enum(['envelope', 'printer', 'document', 'gone'])

/** The envelopes in a PDF, each with a hash of what its tickets say there. */
const envelopes = z.array(z.object({ orderId: id, name: z.string(), hash: z.string().max(64) }))
export type EnvelopesInPdf = z.infer<typeof envelopes>

export const pickUpsContract = {
  /** A performance's pick-ups from A to Z, live. It also has those with a name who have got their tickets. */
  list: reads('cashier').input(ofEvent).output(eventIterator(pickUpList)),
  /** One order's pick-up, live. An order without a name or without tickets has none. */
  ofOrder: reads('cashier')
    .input(ofOrder)
    .output(
      eventIterator(z.looseObject({ row: pickUp.optional(), hasSpareEnvelope: z.boolean().optional() })),
    ),
  /** Notes that the customer was rung, or takes that back. */
  markCall: changes.input(ofOrder.extend({ isCalled: z.boolean() })).output(done),
  /** Records that a paid order is collected, once. Prints its tickets unless they are in an envelope. */
  handOut: changes.input(ofOrder.extend({ operationId: id })).output(z.looseObject({ from: source })),
  /** Records that the printed tickets of a paid order wait at the box office. It takes a hand-out back too. */
  leave: changes.input(ofOrder).output(z.looseObject({ isPrinted: z.boolean() })),
  /** Begins to print the missing envelopes from A to Z, and answers at once. */
  print: writes('cashier').input(ofEvent).output(done).errors(refusing('NO_PRINTER')),
  /** Stops after the envelope that is being printed. */
  stopPrinting: reads('cashier').input(ofEvent).output(done),
  /** The missing envelopes as a PDF. If none is missing, it has all that wait, and `envelopes` is empty. */
  document: changes
    .input(ofEvent)
    .output(z.looseObject({ fileName: z.string(), base64: z.string(), envelopes }))
    .errors(refusing('TICKET_KEY_REVOKED')),
  /** Records that a PDF's envelopes are on paper. `toDiscard` names those whose tickets were changed or collected since. */
  markPrinted: changes
    .input(z.strictObject({ envelopes }))
    .output(z.looseObject({ toDiscard: z.array(z.string()) })),
}
