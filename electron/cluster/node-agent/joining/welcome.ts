import { z } from 'zod'
import { roster } from '../rules/roster'

/** The response to a computer that presents an invitation code. */
export const welcome = z.discriminatedUnion('is', [
  z.object({ is: z.literal('joined'), roll: roster }),
  z.object({ is: z.literal('older-etcd'), needed: z.string() }),
  z.object({ is: z.enum(['over', 'struck', 'clone']) }),
])
export type JoinWelcome = z.infer<typeof welcome>
