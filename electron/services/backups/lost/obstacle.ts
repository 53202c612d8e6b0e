import type { Obstacle } from '#shared/backups/obstacle'
import { Refusal } from '#shared/contract/refusals'

export const obstacle = (why: Obstacle['why'], more: Partial<Obstacle> = {}) =>
  new Refusal('NOT_BROUGHT_BACK', { why, places: [], ...more })
