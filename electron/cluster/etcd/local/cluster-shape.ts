import { z } from 'zod'

const port = z.number().int().min(1).max(65_535)

/**
 * The description of a data folder's cluster, generated once and kept in `cluster.json`. The members' data holds the
 * peer addresses, so new ports would cost the quorum. The random token keeps two clusters apart if they meet on the
 * same ports.
 */
export const clusterFile = z.object({
  v: z.literal(1),
  token: z.string().min(1),
  nodes: z
    .array(
      z.object({
        name: z.string().regex(/^[\w-]+$/),
        clientPort: port,
        peerPort: port,
        /** etcd's member id, in hexadecimal. Recorded once the node votes. */
        memberId: z.string().optional(),
        /** The last recorded end of the node's log. */
        reached: z.object({ term: z.number().int(), index: z.number().int() }).optional(),
      }),
    )
    .min(1),
})

export type ClusterFile = z.infer<typeof clusterFile>

export type LocalNodeConfig = ClusterFile['nodes'][number]
