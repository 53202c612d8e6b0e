import { z } from 'zod'

/**
 * Why a performance cannot move to a plan. `count` is the number of places affected, and `names` identifies the tills,
 * areas or orders:
 * - `held`: affected places are in baskets at these tills;
 * - `missing-sale`: affected places are kept for a sale that the cluster has lost;
 * - `standing`: this standing area would have fewer places than are taken;
 * - `no-seats`: no seats are left for the customers on these orders;
 * - `changed`: the parties or their new seats have changed since the manager saw them;
 * - `too-many`: more places would change than one step can write;
 * - `moving`: an earlier move has not finished;
 * - `cancelled`: the performance is cancelled;
 * - `retired`: the version is no longer published.
 */
export const obstacle = z.looseObject({
  kind: z.enum([
    'held',
    'missing-sale',
    'standing',
    'no-seats',
    'changed',
    'too-many',
    'moving',
    'cancelled',
    'retired',
  ]),
  count: z.number(),
  names: z.array(z.string()),
})
export type MoveObstacle = z.infer<typeof obstacle>

export const obstacleOf = (
  kind: MoveObstacle['kind'],
  count = 0,
  names: Iterable<string> = [],
): MoveObstacle => ({
  kind,
  count,
  names: [...new Set(names)],
})
