import { z } from 'zod'
import { nothing, number, text } from '../base/action-fields'

/** Each record's subject is the event. Entries are identified by `turn`, because a username could reveal a real name. */
const ofEntry = z.object({ turn: number })

export const waitingActions = {
  'wish-entered': ofEntry.extend({ count: number }),
  'wish-changed': ofEntry,
  'wish-removed': ofEntry,
  'list-bypassed': z.object({ approvedBy: text }),
  'bypass-ended': nothing,
  'offer-time-set': z.object({ minutes: number }),
}
