import { z } from 'zod'
import { passage } from '#shared/door/entry'
import { aggregate } from './aggregate'

const traits = { person: 'nobody', secrets: [], repeats: [], training: 'none', since: '0.11.0' } as const

/** All of one ticket's entries and exits on one business day. It is keyed by order, because a place may be resold. */
export const entry = aggregate(
  'entry',
  ['eventId', 'day', 'orderId', 'ticketId'],
  z.looseObject({ passages: z.array(passage).min(1) }),
  { ...traits, kept: false, comesBack: 'newest' },
)

/** Whether an event allows re-entry. If the key is absent, it does not. */
export const reentry = aggregate('reentry', ['eventId'], z.looseObject({ isAllowed: z.boolean() }), {
  ...traits,
  kept: true,
  comesBack: 'alone',
})

/** The question that the usher asks everyone who has a ticket at this price. */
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
