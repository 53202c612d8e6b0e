import { z } from 'zod'
import { fromTo, named, nothing, number, text } from '../base/action-fields'
import { newTicketType } from './make-events'

const price = named.extend({ priceType: text, priceMinor: number })

export const eventActions = {
  'event-created': named.extend({ start: text, areas: number, ticketTypes: number }),
  /** One entry for each changed field. */
  'event-edited': nothing.catchall(fromTo(z.unknown())),
  'event-state-set': z.object({ state: text }),
  'event-cancelled': named.extend({ operationId: text }),
  'event-all-refunded': z.object({ operationId: text }),
  'event-removed': named,
  /** `plan` is the key of the version that the event moved to. */
  'event-moved': z.object({ operationId: text, plan: text, displaced: number, relabelled: number }),
  'event-all-moved': z.object({ moveId: text }),
  /** Found only in audit trails written by earlier releases. */
  'sales-window-set': z.object({ from: text.nullable(), until: text.nullable() }),
  'area-added': named.extend({ kind: text, areaId: text, sectionId: text, capacity: number }).partial(),
  'area-renamed': fromTo(text),
  'area-removed': named,
  'capacity-set': fromTo(number),
  'ticket-type-added': z.object(newTicketType.shape),
  'ticket-type-edited': fromTo(named.extend({ note: text, validOn: z.array(text).optional() })),
  'ticket-types-ordered': z.object({ types: z.array(text) }),
  'ticket-type-removed': named,
  'sale-state-set': z.object({ state: text }),
  'limit-set': z.object({ perOrder: number.nullable(), before: number.optional() }),
  'price-added': price,
  'price-set': z.object({ priceType: text, fromMinor: number, toMinor: number }),
  'price-removed': price,
}
