import { z } from 'zod'
import { id } from '../base/ids'
import { writes } from '../contract/procedure'
import { refusing } from '../contract/refusals'
import { instant } from '../events/event'

/** The maximum packed and unpacked size of a file that the page sends in one message. The command line accepts larger files. */
export const shopLimits = { packed: 900_000, bytes: 10_000_000 }

/** The inconsistencies that a line of TickETCD data can have. */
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
  /** A file is `unreadable` if it is truncated or has no TickETCD keys, and `known` if the venue already has all its data. */
  state: z.enum(['unreadable', 'tried', 'known', 'written']),
  users: z.number(),
  purchases: z.number(),
  events: z.array(z.looseObject({ name: z.string(), start: instant })),
  questions: z.array(z.looseObject({ id: shopQuestion, line: z.number(), key: z.string() })),
})

/** An import of TickETCD data, started from the page or the command line. */
export const shopRecord = z.looseObject({
  importId: id,
  at: instant,
  state: z.enum(['begun', 'done', 'taken-back']),
})
export type ShopRecord = z.infer<typeof shopRecord>

export const shopContract = {
  /** Previews or imports a whole file, deflated and base64-encoded. Inconsistent lines are skipped. */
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
  /** Undoes the whole import, or does nothing if later data depends on it. */
  takeShopBack: writes('manager')
    .input(z.strictObject({ importId: id }))
    .output(z.looseObject({ isBuiltOn: z.boolean() }))
    .errors(refusing('NOT_FOUND', 'EDITED_MEANWHILE')),
}
