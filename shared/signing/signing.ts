import { z } from 'zod'
import { instant } from '../events/event'

/** The signing devices that a till can use. Both are stand-ins; the silent one shows what a failure looks like. */
export const signingDeviceKinds = ['stand-in', 'silent-stand-in'] as const
export type SigningDeviceKind = (typeof signingDeviceKinds)[number]

/** What a device gives for a hash. Its `counter` rises by one with each signature. */
export const signed = z.looseObject({
  serial: z.string(),
  counter: z.number().int().min(1),
  value: z.string(),
  hasLegalValue: z.boolean(),
})
export type Signed = z.infer<typeof signed>

/** How the signing of a receipt or a Z report went. */
export const signature = z.looseObject({
  /** The number of the till's audit record. */
  record: z.number().int().min(1),
  /** The hash of a receipt's audit record, or of a Z report. */
  hash: z.string(),
  at: instant,
  /** Absent: the device failed. */
  signed: signed.optional(),
})
export type Signature = z.infer<typeof signature>

/** What a signature is stored under, beside its till: `R000123` for a receipt, `Z000012` for a Z report. */
export const signedName = (letter: 'R' | 'Z', number: number) => `${letter}${String(number).padStart(6, '0')}`
