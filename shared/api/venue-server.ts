import { z } from 'zod'
import { wholePath } from '../base/paths'

/** The API's base path on the venue's server. */
export const apiPrefix = '/api/v1'

/** The venue's server at one till: the listener that API clients and kiosks connect to. */
export const serverSettings = z.object({
  /** Who can connect: programs on this computer, or every computer that can reach it. */
  reach: z.enum(['computer', 'network']),
  /** 0 picks a free port at each start. */
  port: z.number().int().min(0).max(65_535),
  servesApi: z.boolean(),
  /** Whether the server serves the kiosk to browsers. */
  servesWindow: z.boolean().optional(),
  /** PEM files on this till's computer. Without them, the server speaks plain HTTP. */
  tls: z.object({ certificateFile: wholePath, keyFile: wholePath }).optional(),
})
export type ServerSettings = z.infer<typeof serverSettings>
