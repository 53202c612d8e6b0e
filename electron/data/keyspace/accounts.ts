import { z } from 'zod'
import { nameId } from '#shared/base/ids'
import { instant } from '#shared/events/event'
import { aggregate } from './aggregate'

const since = '0.11.0'

/** The account that signs in with an unconfirmed address (in lower case). The address can also have a confirmed owner. */
export const unconfirmed = aggregate('unconfirmed', ['address'], z.looseObject({ username: nameId }), {
  kept: false,
  person: 'by-own-rule',
  secrets: [],
  repeats: [],
  training: 'none',
  comesBack: 'alone',
  since,
})

/** The code that was emailed to an address, keyed by the address's hash. The key has a one-day lease. */
export const mailCode = aggregate(
  'mail-code',
  ['purpose', 'hash'],
  z.looseObject({
    /** Not hashed, because any till may have to compose the email. */
    mailedCode: z.string(),
    /** The password mark of the requesting account. The code only works for that account, and only until its password changes. */
    passwordMark: z.string().optional(),
    until: instant,
    /** 0 once the code has been used. */
    triesLeft: z.number().int().min(0),
    /** When each code was sent, for the day leading up to the latest code. */
    sentAt: z.array(instant),
  }),
  {
    kept: false,
    person: 'by-own-rule',
    secrets: ['mailedCode', 'passwordMark'],
    repeats: [],
    training: 'none',
    comesBack: 'never',
    onLease: true,
    since,
  },
)
