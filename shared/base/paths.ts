import { z } from 'zod'

/** An absolute path, local (`/…`, `C:\…`) or on the network (`\\…`). */
export const wholePath = z
  .string()
  .max(500)
  .regex(/^(\/|[A-Za-z]:[\\/]|\\\\)[^\0]*$/)
