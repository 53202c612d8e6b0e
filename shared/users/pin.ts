import { z } from 'zod'

/** Short enough to be typed with one hand while a customer looks away. */
export const pin = z.string().regex(/^\d{4,8}$/)
