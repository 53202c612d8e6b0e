import { z } from 'zod'

/** An emailed code either confirms an address for the account that requested it, or sets the password for that address. */
export const codePurpose = z.enum(['address', 'password'])
export type CodePurpose = z.infer<typeof codePurpose>

export const codeDigits = 8
export const codeMinutes = 60

/** A typed or pasted code, with spaces and hyphens removed. */
export const mailedCode = z
  .string()
  .max(40)
  .overwrite(typed => typed.replace(/[\s-]/g, ''))
  .refine(code => code.length === codeDigits && /^\d+$/.test(code), `A code has ${codeDigits} digits`)
