import { z } from 'zod'
import * as signing from '#shared/signing/signing'
import { aggregate } from './aggregate'

const format = { since: '0.9.0' }
const last = z.number().int().min(0)

/** A till's signing device and its progress. Absent for a till that has never had one. */
export const signer = aggregate(
  'signer',
  ['terminalId'],
  z.looseObject({
    /** Absent while signing is turned off. */
    device: z.string().optional(),
    /** The till's audit records up to and including this number need no further signing. */
    lastRecord: last,
    lastCounter: last,
  }),
  {
    kept: false,
    person: 'nobody',
    secrets: [],
    repeats: [],
    training: 'none',
    comesBack: 'with-trail',
    ...format,
  },
)
export type StoredSigner = ReturnType<typeof signer.read>

/** The signature of a receipt or a Z report, or a note that it has none. It is written once and never removed. */
export const signature = aggregate('signature', ['terminalId', 'name'], signing.signature, {
  kept: false,
  person: 'nobody',
  secrets: [],
  repeats: [],
  training: 'none',
  comesBack: 'with-trail',
  ...format,
})
