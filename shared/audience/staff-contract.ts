import { eventIterator } from '@orpc/contract'
import { z } from 'zod'
import { reads, writes } from '../contract/procedure'
import { refusing } from '../contract/refusals'
import { place } from '../selling/contract'
import { audienceRules, leftWhy } from './audience'

const leftOrder = z.looseObject({
  orderId: z.string(),
  number: z.string(),
  why: leftWhy,
  /** The till whose printer and card terminal served the customer. */
  servedAt: z.string(),
  places: z.array(place),
})
export type LeftOrder = z.infer<typeof leftOrder>

/** The kiosk-related calls for staff. */
export const audienceDeskContract = {
  /** A live list of the orders that a kiosk could not complete. Each stays until a cashier prints, settles or reverses it. */
  left: reads('cashier').output(eventIterator(z.looseObject({ orders: z.array(leftOrder) }))),
  rules: reads('manager').output(audienceRules),
  setRules: writes('manager')
    .input(z.strictObject({ seen: audienceRules.strict(), wanted: audienceRules.strict() }))
    .output(z.looseObject({}))
    .errors(refusing('EDITED_MEANWHILE')),
}
