import type { paperRefusals } from '../../../paper/refusals'
import type { Sentences } from '../../sentence'

export const paperSentences: Sentences<typeof paperRefusals> = {
  NO_PRINTER: () => ({
    what: 'This till has no printer.',
    next: 'Open the tickets as PDF, or ask a manager to set up a printer.',
  }),
  TICKET_KEY_REVOKED: () => ({
    what: 'This till’s ticket key was revoked.',
    next: 'Print at another till. An admin can create a new key here, under Manage → Selling.',
  }),
  BLANK_ENTERED: ({ blank, number }) => ({
    what: `Blank ${blank} is already typed in, as ${number}.`,
    next: 'Nothing was booked again. If that entry is wrong, void its order first, unless its money has been paid back.',
  }),
  BLANK_IN_BASKET: ({ till }) => ({
    what: `This seat is in a basket at ${till}.`,
    next: 'Empty that basket, and type the blank again.',
  }),
  BLANK_UNKNOWN: ({ blank }) => ({
    what: `This performance has no blank ${blank}.`,
    next: 'Check the number, and the date on the paper.',
  }),
  NO_MAIL_ADDRESS: () => ({
    what: 'This order has no e-mail address.',
    next: 'Type the customer’s address.',
  }),
  MAIL_PASSWORD_NEEDED: () => ({
    what: 'The saved password was for other settings.',
    next: 'Type the password again.',
  }),
}
