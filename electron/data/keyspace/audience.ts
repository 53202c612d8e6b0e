import { z } from 'zod'
import { leftWhy } from '#shared/audience/audience'
import { id } from '#shared/base/ids'
import { instant } from '#shared/events/event'
import { aggregate } from './aggregate'

/**
 * An order that the kiosk has begun to take money for or to print. It is written before the card terminal is asked, and
 * removed when the tickets are out, so no crash forgets the guest.
 */
export const pickup = aggregate(
  'pickup',
  ['orderId'],
  z.looseObject({
    orderId: id,
    /** The unattended terminal that serves the guest. */
    terminalId: id,
    at: instant,
    /** Set when the window has given up: the order stands open at the counter. */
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
