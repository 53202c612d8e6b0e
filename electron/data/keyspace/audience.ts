import { z } from 'zod'
import { leftWhy } from '#shared/audience/audience'
import { id } from '#shared/base/ids'
import { instant } from '#shared/events/event'
import { aggregate } from './aggregate'

/**
 * An order for which the kiosk has started taking payment or printing. The key is written before the card terminal is
 * called and removed once the tickets are printed, so that the order survives a crash.
 */
export const pickup = aggregate(
  'pickup',
  ['orderId'],
  z.looseObject({
    orderId: id,
    /** The unattended terminal that is serving the customer. */
    terminalId: id,
    at: instant,
    /** Set if the kiosk has given up, leaving the order to be completed at the counter. */
    why: leftWhy.optional(),
  }),
  {
    kept: true,
    person: 'nobody',
    secrets: [],
    repeats: ['orderId'],
    training: 'none',
    comesBack: 'alone',
    since: '0.10.0',
  },
)
export type KioskCollection = ReturnType<typeof pickup.read>
