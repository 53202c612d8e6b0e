import { z } from 'zod'

/** Who runs the nodes of a till's cluster, and so where they are maintained. */
export const runBy = z.enum(['this-till', 'inviting-till', 'others'])
export type RunBy = z.infer<typeof runBy>
