import type { eventRefusals } from '../../../events/refusals'
import type { Sentences } from '../../sentence'
import { count, isOne } from '../format'

export const eventSentences: Sentences<typeof eventRefusals> = {
  NOT_BLOCKED: ({ places, done = [], left = [] }) => ({
    what: isOne(places.length)
      ? 'One of these places is not held.'
      : `${count(places.length)} of these places are not held.`,
    next:
      done.length === 0
        ? 'Nothing was changed. Check who has them now, then choose again.'
        : `${count(done.length)} others were changed; ${count(left.length)} are still held as before. Check what is still held, then choose again.`,
  }),
  CAPACITY_CLAIMED: ({ areaName, claimed }) => ({
    what: `${count(claimed)} places in ${areaName} are sold, reserved, held or in a basket.`,
    next: `${areaName} cannot be made smaller than that. Enter a higher number.`,
  }),
  STILL_CLAIMED: ({ name, claimed }) => ({
    what: isOne(claimed)
      ? `One place in ${name} is sold, reserved, held or in a basket.`
      : `${count(claimed)} places in ${name} are sold, reserved, held or in a basket.`,
    next: 'Nothing was changed. Close the sale instead.',
  }),
  EVENT_STAYS: ({ name, hadSales }) => ({
    what: hadSales ? `Tickets for ${name} have been sold before.` : `${name} was cancelled or postponed.`,
    next: 'It stays, because the books and the list of its guests need it.',
  }),
  STILL_SOLD_BY: ({ name, ticketNames }) => ({
    what: `${ticketNames.join(', ')} ${isOne(ticketNames.length) ? 'sells' : 'sell'} places in ${name}.`,
    next: 'Nothing was changed. Remove the ticket type first.',
  }),
}
