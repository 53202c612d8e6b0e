import type { eventRefusals } from '../../../events/refusals'
import type { RefusalTexts } from '../../sentence'
import { count, isOne } from '../format'

export const eventSentences: RefusalTexts<typeof eventRefusals> = {
  NOT_BLOCKED: ({ places, done = [], left = [] }) => ({
    what: isOne(places.length)
      ? 'One of these seats is not held.'
      : `${count(places.length)} of these seats are not held.`,
    next:
      done.length === 0
        ? 'Nothing was changed. Check their current status and select them again.'
        : `${count(done.length)} others were changed and ${count(left.length)} are still held as before. Check the remaining holds and select the seats again.`,
  }),
  CAPACITY_CLAIMED: ({ areaName, claimed }) => ({
    what: `${count(claimed)} tickets for ${areaName} are sold, reserved, held or in a basket.`,
    next: `The capacity of ${areaName} cannot be lower than that. Enter a higher number.`,
  }),
  STILL_CLAIMED: ({ name, claimed }) => ({
    what: isOne(claimed)
      ? `One ticket for ${name} is sold, reserved, held or in a basket.`
      : `${count(claimed)} tickets for ${name} are sold, reserved, held or in a basket.`,
    next: 'Nothing was changed. Close sales instead.',
  }),
  EVENT_STAYS: ({ name, hadSales }) => ({
    what: hadSales ? `Tickets for ${name} have already been sold.` : `${name} was cancelled or postponed.`,
    next: 'It cannot be removed, because it is needed for your accounts and customer records.',
  }),
  STILL_SOLD_BY: ({ name, ticketNames }) => ({
    what: `${ticketNames.join(', ')} ${isOne(ticketNames.length) ? 'is' : 'are'} still set up to sell tickets for ${name}.`,
    next: 'Nothing was changed. Remove the ticket type first.',
  }),
}
