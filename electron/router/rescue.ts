import { Refusal } from '#shared/contract/refusals'
import type { Base, Implemented } from './base'
import type { RouterOptions } from './services'

export const rescueRoutes = (base: Base, options: RouterOptions): Implemented<'rescue'> => {
  /** Rescue is unavailable while the nodes are starting or running. */
  const rescue = () => {
    const ways = options.rescue()
    if (!ways) throw new Refusal('STARTING', {})
    return ways
  }
  const startAgain = () => {
    rescue().leave()
    options.startAgain()
    return {}
  }
  return base.rescue.router({
    nodes: base.rescue.nodes.handler(async () => ({ nodes: await rescue().nodes() })),
    backups: base.rescue.backups.handler(({ input }) => rescue().backups(input.folder)),
    startAgain: base.rescue.startAgain.handler(startAgain),
    beginAnew: base.rescue.beginAnew.handler(async () => {
      await rescue().beginAnew()
      return startAgain()
    }),
    rebuild: base.rescue.rebuild.handler(async () => {
      await rescue().rebuild()
      return startAgain()
    }),
    restore: base.rescue.restore.handler(async ({ input }) => {
      await rescue().restore(input.folder, input.name)
      return startAgain()
    }),
  })
}
