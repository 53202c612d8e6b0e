import { z } from 'zod'

const port = z.number().int().min(1).max(65_535)

/**
 * The description of a data folder's cluster, generated once and stored in `cluster.json`. The peer addresses are stored
 * in the members' data, so changing the ports would break the quorum. The random token keeps two clusters separate if
 * they happen to use the same ports.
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
        /** etcd's member id, in hexadecimal. Recorded once the node becomes a voter. */
        memberId: z.string().optional(),
        /** The last recorded end of the node's log. */
        reached: z.object({ term: z.number().int(), index: z.number().int() }).optional(),
      }),
    )
    .min(1),
})

export type ClusterFile = z.infer<typeof clusterFile>

export type LocalNodeConfig = ClusterFile['nodes'][number]
