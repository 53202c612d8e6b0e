import { z } from 'zod'
import { passage } from '#shared/door/entry'
import { aggregate } from './aggregate'

const traits = { person: 'nobody', secrets: [], repeats: [], training: 'none', since: '0.11.0' } as const

/** Every passage of one ticket on one business day. It belongs to the order, because a place may be sold again. */
export const entry = aggregate(
  'entry',
  ['eventId', 'day', 'orderId', 'ticketId'],
  z.looseObject({ passages: z.array(passage).min(1) }),
  { ...traits, kept: false, comesBack: 'newest' },
)

/** Whether an event's guests may go out and come in again. Without the key they may not. */
export const reentry = aggregate('reentry', ['eventId'], z.looseObject({ isAllowed: z.boolean() }), {
  ...traits,
  kept: true,
  comesBack: 'alone',
})

/** What the usher asks of everybody with this price. */
export const doorQuestion = aggregate(
  'door-question',
  ['priceType'],
  z.looseObject({ question: z.string() }),
  {
    ...traits,
    kept: true,
    comesBack: 'alone',
  },
)
