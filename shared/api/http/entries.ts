import { z } from 'zod'
import { id } from '../../base/ids'
import { doorChoice, verdict } from '../../door/contract'
import { doorResult, way } from '../../door/entry'
import { operation } from './operation'

export const entryOperations = {
  createEntry: operation(
    'POST /entries',
    ['door'],
    'Checks a ticket code at the door and admits the holder if it is valid.',
  )
    .input(
      z.strictObject({
        code: z.string().max(4_000),
        eventId: id.optional().describe('The performance. Defaults to all of today’s performances.'),
        door: doorChoice.shape.door.describe('Holders of tickets for a different door are directed there.'),
        way: way.default('in'),
        despite: doorResult.optional().describe('Admits the customer despite this result.'),
      }),
    )
    .output(verdict.omit({ name: true })),
}
