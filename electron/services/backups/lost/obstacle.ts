import type { RestoreObstacle } from '#shared/backups/obstacle'
import { Refusal } from '#shared/contract/refusals'

export const obstacle = (why: RestoreObstacle['why'], more: Partial<RestoreObstacle> = {}) =>
  new Refusal('NOT_BROUGHT_BACK', { why, places: [], ...more })
