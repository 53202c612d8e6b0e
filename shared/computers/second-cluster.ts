import { z } from 'zod'

/** A till that responded on the local network. */
const heardTill = z.looseObject({ terminalId: z.string(), host: z.string(), address: z.string() })
export type HeardTill = z.infer<typeof heardTill>

/** Which of two clusters to keep, as seen from this till. */
export const keptCluster = z.enum(['this', 'other'])
export type KeptCluster = z.infer<typeof keptCluster>

/** Another cluster of this venue that is running on the same network. Both would sell the same seats. */
export const secondCluster = z.looseObject({
  tills: z.array(heardTill),
  /** Whether the other cluster is selling. If not, it is waiting at start-up or has given way. */
  isSelling: z.boolean(),
  /** This till does not sell: it is waiting at start-up, or its cluster has given way. */
  isStopped: z.boolean(),
  choice: z
    .looseObject({
      keep: keptCluster,
      /** The admin's username. */
      by: z.string(),
      /**
       * - `waiting`: the other cluster has not accepted the choice. If that lasts, it cannot verify the admin's password,
       * and the same choice must be made there too.
       * - `contradicted`: the opposite was chosen there, so neither choice counts. An admin must choose again.
       * - `agreed`: the tills of the cluster that gave way have stopped, and are rejoining one by one.
       */
      state: z.enum(['waiting', 'contradicted', 'agreed']),
    })
    .optional(),
  /** This till has given way, but has not managed to rejoin. It keeps trying, and an admin can enter a code instead. */
  needsCode: z.boolean().optional(),
})
export type SecondCluster = z.infer<typeof secondCluster>
