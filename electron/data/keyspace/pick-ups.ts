import { z } from 'zod'
import { id, nameId } from '#shared/base/ids'
import { instant } from '#shared/events/event'
import { aggregate } from './aggregate'

const deed = z.looseObject({ at: instant, by: nameId })

/** What the box office has done about an order that waits to be collected. Absent until it does something. */
export const envelope = aggregate(
  'envelope',
  ['orderId'],
  z.looseObject({
    orderId: id,
    called: deed.optional(),
    /** The till that is printing it. Other tills pass it over while that one runs. */
    printingAt: id.optional(),
    /** A hash of what its tickets said when they were printed. */
    printed: z.string().optional(),
    /** When a cashier put printed tickets into it by hand, or took a hand-out back. */
    leftAt: instant.optional(),
    /** `needsPaper`: it had no valid tickets in it then. `asPdf`: they opened as a PDF, which nobody may have printed. */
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
