import { setTimeout as pause } from 'node:timers/promises'
import { isDeepStrictEqual } from 'node:util'
import type { Topology } from '#shared/computers/topology'
import { Refusal } from '#shared/contract/refusals'
import { isDown } from '#shared/packs/pack'
import { requireNodeAgent } from '../../cluster/node-agent'
import { type Base, type Implemented, signedInAs } from './base'
import type { RouterPage } from './page'
import type { RouterOptions } from './services'

const unlockedForMs = 15 * 60_000
/** The topology is polled, because its sources (the node agent, the replica and the status) may not exist yet. */
const lookEveryMs = 300

const managerAt = ({ session: { unlocked } }: RouterPage) =>
  unlocked && performance.now() < unlocked.until ? unlocked.username : undefined

/** Whether sales are stopped and a manager has entered their password on this page. */
export const isUnlocked = (page: RouterPage, { standstill }: RouterOptions): boolean =>
  managerAt(page) !== undefined && standstill.topology().stop !== undefined

export function standstillRoutes(base: Base, options: RouterOptions): Implemented<'standstill'> {
  const nodeAgent = () => requireNodeAgent(options.standstill.nodeAgent())
  const packsFor = (context: Parameters<typeof signedInAs>[0]) => {
    if (!isDown(options.status.current, options.standstill.topology())) signedInAs(context, 'cashier')
    return options.standstill.packs()
  }
  return base.standstill.router({
    packs: base.standstill.packs.handler(async ({ context }) => (await packsFor(context)).list()),
    pack: base.standstill.pack.handler(async ({ context, input }) =>
      (await packsFor(context)).document(input),
    ),
    topology: base.standstill.topology.handler(async function* ({ signal }) {
      for (
        let told: Topology | undefined;
        !signal?.aborted;
        await pause(lookEveryMs, undefined, { ref: false })
      ) {
        const topology = options.standstill.topology()
        if (!isDeepStrictEqual(topology, told)) yield topology
        told = topology
      }
    }),
    sellHere: base.standstill.sellHere.handler(async () => {
      await nodeAgent().ask('sellHere')
      return {}
    }),
    lookAt: base.standstill.lookAt.handler(async ({ input }) => {
      await nodeAgent().ask('lookAt', input.host)
      return {}
    }),
    unlock: base.standstill.unlock.handler(async ({ input, context }) => {
      // A till stores manager credentials only if it depends on another computer.
      if (!options.standstill.topology().stop) nodeAgent()
      await options.standstill.checkManager(input)
      context.session.unlocked = { username: input.username, until: performance.now() + unlockedForMs }
      return {}
    }),
    chooseCluster: base.standstill.chooseCluster.handler(async ({ input }) => {
      await options.standstill.chooseCluster(input)
      return {}
    }),
    takeOver: base.standstill.takeOver.handler(async ({ context }) => {
      const by = managerAt(context)
      if (by === undefined) throw new Refusal('NOT_SIGNED_IN', {})
      await options.standstill.takeOver(by)
      return {}
    }),
  })
}
