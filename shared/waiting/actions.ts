import { z } from 'zod'
import { nothing, number, text } from '../base/action-fields'

/** A record's subject is the event, and it names a wish by its turn: a username may be made from a name. */
const ofEntry = z.object({ turn: number })

export const waitingActions = {
  'wish-entered': ofEntry.extend({ count: number }),
  'wish-changed': ofEntry,
  'wish-removed': ofEntry,
  'list-bypassed': z.object({ approvedBy: text }),
  'bypass-ended': nothing,
  'offer-time-set': z.object({ minutes: number }),
}
