import { z } from 'zod'

/** Who runs the nodes of a till's cluster, which determines where they are maintained. */
export const runBy = z.enum(['this-till', 'inviting-till', 'computers', 'others'])
export type RunBy = z.infer<typeof runBy>
