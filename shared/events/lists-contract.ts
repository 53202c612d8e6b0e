import { z } from 'zod'
import { reads, writes } from '../contract/procedure'
import { refusing } from '../contract/refusals'
import { listChange, listEntry, listedNames, listNames } from './venue-lists'

/** `events` counts the current or upcoming events that use the entry. `address` is the location's address for customers. */
const usedEntry = listEntry.extend({ events: z.number(), address: z.string().optional() }).loose()
export type UsedEntry = z.infer<typeof usedEntry>

const edit = z
  .strictObject({ list: z.enum(listNames), change: listChange })
  .refine(
    ({ list, change }) => !('wanted' in change) || listedNames[list].safeParse(change.wanted.name).success,
    {
      message: 'the name is empty or too long',
    },
  )
  .refine(
    ({ list, change }) => !('wanted' in change) || (list === 'priceTypes') === 'priceType' in change.wanted,
    {
      message: 'price types have an id, and other entries have none',
    },
  )
  .refine(({ list, change }) => !('wanted' in change && change.wanted.where) || list === 'locations', {
    message: 'only a location has an address',
  })

/** The venue's price types, ticket types, event types and locations. */
export const venueListsContract = {
  /** Each list in display order. A list always includes the entries used by current and upcoming events. */
  lists: reads('manager').output(z.record(z.enum(listNames), z.array(usedEntry))),
  /**
   * Renaming an entry updates current and upcoming events. While any such event uses an entry, the entry cannot be
   * removed. If it is a price type, its `party` and `fromCount` cannot change either.
   */
  editList: writes('manager')
    .input(edit)
    .output(z.looseObject({}))
    .errors(refusing('EDITED_MEANWHILE', 'NOT_FOUND', 'LIMIT_EXCEEDED')),
}
