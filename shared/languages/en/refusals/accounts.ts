import type { accountRefusals } from '../../../accounts/refusals'
import type { RefusalTexts } from '../../sentence'
import { counted } from '../format'

export const accountSentences: RefusalTexts<typeof accountRefusals> = {
  MAIL_CODE_WRONG: () => ({
    what: 'This code is incorrect.',
    next: 'Check the most recent email and try again.',
  }),
  MAIL_CODE_OVER: () => ({
    what: 'This code has expired, has already been used or has had too many attempts.',
    next: 'Request a new code.',
  }),
  MAIL_CODE_PAUSED: ({ retryAfterMs }) => ({
    what: 'We cannot send another code yet.',
    next: `Use the last code we sent, or try again in ${counted(Math.ceil(retryAfterMs / 60_000), 'minute')}.`,
  }),
  NO_MAIL_CODES: () => ({
    what: 'This box office does not send codes by email.',
    next: 'Please ask at the box office.',
  }),
  EMAIL_UNCONFIRMED: () => ({
    what: 'The email address must be confirmed first.',
    next: 'Enter the code we sent to that address, or ask at the box office.',
  }),
}
