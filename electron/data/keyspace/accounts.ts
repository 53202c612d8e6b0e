import { z } from 'zod'
import { nameId } from '#shared/base/ids'
import { instant } from '#shared/events/event'
import { aggregate } from './aggregate'

const since = '0.11.0'

/** The account that signs in with a lower-case address which it has not confirmed. The address may have an owner, too. */
export const unconfirmed = aggregate('unconfirmed', ['address'], z.looseObject({ username: nameId }), {
  kept: false,
  person: 'by-own-rule',
  secrets: [],
  repeats: [],
  training: 'none',
  comesBack: 'alone',
  since,
})

/** The code that was mailed to the address with this hash, on a lease of a day. */
export const mailCode = aggregate(
  'mail-code',
  ['purpose', 'hash'],
  z.looseObject({
    /** Not hashed, because any till may have to write the letter. */
    mailedCode: z.string(),
    /** That of the account which asked. The code serves no other, and ends with that password. */
    passwordMark: z.string().optional(),
    until: instant,
    /** 0 once it is used. */
    triesLeft: z.number().int().min(0),
    /** When codes were sent in the day before the last one. */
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
