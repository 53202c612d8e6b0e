import type { paperRefusals } from '../../../paper/refusals'
import type { RefusalTexts } from '../../sentence'

export const paperSentences: RefusalTexts<typeof paperRefusals> = {
  NO_PRINTER: () => ({
    what: 'This till has no printer.',
    next: 'Open the tickets as a PDF, or ask a manager to set up a printer.',
  }),
  TICKET_KEY_REVOKED: () => ({
    what: 'This till’s ticket key has been revoked.',
    next: 'Print at another till. An admin can create a new key for this till under Manage → Sales rules.',
  }),
  BLANK_ENTERED: ({ blank, number }) => ({
    what: `Manual ticket ${blank} has already been entered as order ${number}.`,
    next: 'It was not entered again. If the first entry is wrong and has not been refunded, void that order first.',
  }),
  BLANK_IN_BASKET: ({ till }) => ({
    what: `This seat is in a basket at ${till}.`,
    next: 'Empty that basket, then enter the manual ticket again.',
  }),
  BLANK_UNKNOWN: ({ blank }) => ({
    what: `This performance has no manual ticket ${blank}.`,
    next: 'Check the number and date on the ticket.',
  }),
  NO_MAIL_ADDRESS: () => ({
    what: 'This order has no email address.',
    next: 'Enter the customer’s email address.',
  }),
  MAIL_PASSWORD_NEEDED: () => ({
    what: 'The settings have changed, so the saved password cannot be used.',
    next: 'Enter the password again.',
  }),
}
