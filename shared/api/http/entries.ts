import { z } from 'zod'
import { id } from '../../base/ids'
import { doorChoice, verdict } from '../../door/contract'
import { doorResult, way } from '../../door/entry'
import { operation } from './operation'

export const entryOperations = {
  createEntry: operation(
    'POST /entries',
    ['door'],
    'Judges a ticket’s code at a door, and lets it in if it is valid.',
  )
    .input(
      z.strictObject({
        code: z.string().max(4_000),
        eventId: id.optional().describe('The performance. Without it, all of today’s.'),
        door: doorChoice.shape.door.describe('Tickets that name another door are sent there.'),
        way: way.default('in'),
        despite: doorResult.optional().describe('Lets the guest in although this is the result.'),
      }),
    )
    .output(verdict.omit({ name: true })),
}
