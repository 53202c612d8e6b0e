import { z } from 'zod'
import { id, nameId } from '#shared/base/ids'
import { instant } from '#shared/events/event'
import { aggregate } from './aggregate'

const deed = z.looseObject({ at: instant, by: nameId })

/** The box office's progress on an order awaiting collection. Absent until the first action is taken. */
export const envelope = aggregate(
  'envelope',
  ['orderId'],
  z.looseObject({
    orderId: id,
    called: deed.optional(),
    /** The till that is printing the order. Other tills skip the order while that till is running. */
    printingAt: id.optional(),
    /** A hash of the tickets' content when they were printed. */
    printed: z.string().optional(),
    /** When a cashier manually put printed tickets into the envelope, or undid a collection. */
    leftAt: instant.optional(),
    /**
     * `needsPaper`: the envelope held no valid tickets at collection. `asPdf`: the tickets were opened as a PDF, and may
     * not have been printed.
     */
    collected: deed
      .extend({ operationId: id, needsPaper: z.boolean(), asPdf: z.boolean().optional() })
      .optional(),
  }),
  {
    kept: false,
    person: 'nobody',
    secrets: [],
    repeats: ['orderId'],
    training: 'none',
    comesBack: 'alone',
    since: '0.11.0',
  },
)
export type CollectionEnvelope = ReturnType<typeof envelope.read>
