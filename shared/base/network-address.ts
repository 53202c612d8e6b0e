import { z } from 'zod'

/** The address of a counter device on the venue's network. */
export const networkAddress = z.object({
  host: z
    .string()
    .min(1)
    .max(253)
    .regex(/^[A-Za-z0-9.:_-]+$/),
  port: z.number().int().min(1).max(65_535),
})
