import { z } from 'zod'
import { reads, writes } from '../contract/procedure'
import { refusing } from '../contract/refusals'
import { listChange, listEntry, listedNames, listNames } from './venue-lists'

/** `events`: how many events that are not over use the entry. `address`: what guests are told of a location. */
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
  /** Each list in its order. A list always has what the events use that are not over. */
  lists: reads('manager').output(z.record(z.enum(listNames), z.array(usedEntry))),
  /**
   * A new name reaches the events that are not over. An entry that one of them uses cannot be removed, and a price type
   * that one of them uses keeps its `party` and `fromCount`.
   */
  editList: writes('manager')
    .input(edit)
    .output(z.looseObject({}))
    .errors(refusing('EDITED_MEANWHILE', 'NOT_FOUND', 'LIMIT_EXCEEDED')),
}
