import { eventIterator } from '@orpc/contract'
import { z } from 'zod'
import { id } from '../base/ids'
import { reads, writes } from '../contract/procedure'
import { refusing } from '../contract/refusals'
import { place } from '../selling/contract'
import { audienceRules, leftWhy } from './audience'

const leftOrder = z.looseObject({
  orderId: z.string(),
  number: z.string(),
  why: leftWhy,
  /** The till whose printer and card terminal served the guest. */
  servedAt: z.string(),
  places: z.array(place),
})
export type LeftOrder = z.infer<typeof leftOrder>

/** What the staff have to do with the kiosk. */
export const audienceDeskContract = {
  /** The orders that a window could not finish, live. One goes when a cashier prints it, settles it or takes it back. */
  left: reads('cashier').output(eventIterator(z.looseObject({ orders: z.array(leftOrder) }))),
  rules: reads('manager').output(audienceRules),
  setRules: writes('manager')
    .input(z.strictObject({ seen: audienceRules.strict(), wanted: audienceRules.strict() }))
    .output(z.looseObject({}))
    .errors(refusing('EDITED_MEANWHILE')),
  /** Whether guests may cancel their reservations for an event themselves. */
  setCancelling: writes('manager')
    .input(z.strictObject({ eventId: id, isAllowed: z.boolean() }))
    .output(z.looseObject({}))
    .errors(refusing('NOT_FOUND', 'EDITED_MEANWHILE')),
}
