import { z } from 'zod'

/** A phone number as people write it: at least four digits, with the usual separators. */
export const phoneNumber = z
  .string()
  .trim()
  .max(40)
  .regex(/^[+(\s]*(?:\d[\s()./-]*){4,}$/)
