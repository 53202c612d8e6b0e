import { newId } from '#shared/base/ids'
import type { Importing } from './importing'

export const agency = 'Ticketline'

/** Holds the first four seats of the stalls for an agency. */
export const holdQuota = ({ foyer }: Importing, eventId: string, holder = agency) =>
  foyer.staff.blocks.block({
    operationId: newId(),
    eventId,
    ranges: [{ areaId: 'stalls', first: 0, last: 3 }],
    kind: 'quota',
    holder,
    reason: '',
  })
