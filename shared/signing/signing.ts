import { z } from 'zod'
import { instant } from '../events/event'

/** The signing devices that a till can use. Both are simulated, and `silent-stand-in` demonstrates a failure. */
export const signingDeviceKinds = ['stand-in', 'silent-stand-in'] as const
export type SigningDeviceKind = (typeof signingDeviceKinds)[number]

/** A device's signature for a hash. `counter` increases by one with each signature. */
export const signed = z.looseObject({
  serial: z.string(),
  counter: z.number().int().min(1),
  value: z.string(),
  hasLegalValue: z.boolean(),
})
export type Signed = z.infer<typeof signed>

/** The result of signing a receipt or Z report. */
export const signature = z.looseObject({
  /** The number of the till's audit record. */
  record: z.number().int().min(1),
  /** The hash of a receipt's audit record, or of a Z report. */
  hash: z.string(),
  at: instant,
  /** Absent if the device failed. */
  signed: signed.optional(),
})
export type Signature = z.infer<typeof signature>

/** The key for a signature within its till: `R000123` for a receipt, or `Z000012` for a Z report. */
export const signedName = (letter: 'R' | 'Z', number: number) => `${letter}${String(number).padStart(6, '0')}`
