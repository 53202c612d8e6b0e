import { z } from 'zod'

/** Who runs the nodes of a till's cluster. This determines where the nodes are maintained. */
export const runBy = z.enum(['this-till', 'inviting-till', 'computers', 'others'])
export type RunBy = z.infer<typeof runBy>
