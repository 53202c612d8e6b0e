import { z } from 'zod'

/**
 * What keeps a performance from moving to a plan. `count` is a number of places, and `names` says whose or which:
 * - `held`: places that would change are in the baskets of these tills;
 * - `missing-sale`: places that would change are kept for a sale that the cluster has lost;
 * - `standing`: this standing area would have fewer places than are taken;
 * - `no-seats`: no seats are left for the guests of these orders;
 * - `changed`: the parties or their new seats are no longer those that the manager saw;
 * - `too-many`: more places would change than one step can write;
 * - `moving`: an earlier move is not finished;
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

export const obstacleOf = (kind: MoveObstacle['kind'], count = 0, names: Iterable<string> = []): MoveObstacle => ({
  kind,
  count,
  names: [...new Set(names)],
})
