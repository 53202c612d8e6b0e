import { z } from 'zod'
import { id } from '../base/ids'
import { writes } from '../contract/procedure'
import { refusing } from '../contract/refusals'
import { instant } from '../events/event'

/** What the page can send in one message, and what that may unpack to. The command takes larger files. */
export const shopLimits = { packed: 900_000, bytes: 10_000_000 }

/** What does not add up in a line of TickETCD's data. */
export const shopQuestion = z.enum([
  'unreadable',
  'unknown-key',
  'twice',
  'address',
  'unknown-user',
  'unknown-event',
  'unknown-type',
  'oversold',
  'count',
  'date-order',
  'known-event',
])
export type ShopQuestion = z.infer<typeof shopQuestion>

const shopTrial = z.looseObject({
  /** The file is `unreadable` if it is cut off or has none of TickETCD's keys. The venue has all of a `known` one. */
  state: z.enum(['unreadable', 'tried', 'known', 'written']),
  users: z.number(),
  purchases: z.number(),
  events: z.array(z.looseObject({ name: z.string(), start: instant })),
  questions: z.array(z.looseObject({ id: shopQuestion, line: z.number(), key: z.string() })),
})
export type ShopImportPreview = z.infer<typeof shopTrial>

/** An import of TickETCD's data, by the page or by the command. */
export const shopRecord = z.looseObject({
  importId: id,
  at: instant,
  state: z.enum(['begun', 'done', 'taken-back']),
})
export type ShopRecord = z.infer<typeof shopRecord>

export const shopContract = {
  /** Tries or brings in a whole file, which is deflated and in base64. Lines that do not add up are left out. */
  bringShop: writes('manager')
    .input(
      z.strictObject({
        packed: z.base64().max(shopLimits.packed),
        isTrial: z.boolean(),
        dates: z.enum(['day-first', 'month-first']).optional(),
      }),
    )
    .output(shopTrial)
    .errors(refusing('EDITED_MEANWHILE')),
  /** Removes all of it, or nothing if the venue has built on it. */
  takeShopBack: writes('manager')
    .input(z.strictObject({ importId: id }))
    .output(z.looseObject({ isBuiltOn: z.boolean() }))
    .errors(refusing('NOT_FOUND', 'EDITED_MEANWHILE')),
}
