import { keptIn } from '../../cluster/data-folder'
import { refused } from '../../cluster/node-agent'
import type { Clock } from '../../platform/clock'
import type { Restorer } from '../../services/backups/rescue'
import type { SecondClusterWatch } from '../../services/computers/second-cluster'
import { type ComputerContext, topologyOf } from '../../services/computers/topology'
import { addressNear } from '../../services/tills/invitations/own-addresses'
import type { Home } from '../../terminal/home'
import type { Running } from '../../terminal/running'
import type { StatusBoard } from '../../terminal/status'
import type { Services } from '../capabilities'
import type { StandstillService } from '../router'
import type { AppOptions } from './options'

interface StandstillDependencies {
  /** Undefined until the cluster is found. */
  home(): Home | undefined
  services(): Services | undefined
  /** Undefined until the till has read its venue, or if discovery is off. */
  watch(): SecondClusterWatch | undefined
  status: StatusBoard
  clock: Clock
  running: Running
}

/** The operations that a till offers while its venue is unreachable. Most are loaded on demand. */
export function openStandstill(
  options: AppOptions,
  { home, services, watch, status, clock, running }: StandstillDependencies,
): StandstillService {
  const nodeAgent = () => home()?.nodeAgent
  let restorer: Promise<Restorer> | undefined
  let check: Promise<StandstillService['checkManager']> | undefined

  function whereabouts(): ComputerContext {
    const { phase, nodes, nodesAt } = status.current
    const up = services()
    const isRevoked = up !== undefined || nodes.some(({ cause }) => cause?.code === 'shut-out')
    return {
      runBy: home()?.runBy ?? 'this-till',
      canSell: phase === 'selling' || phase === 'electing',
      isSilent: phase === 'no-quorum' || (phase === 'kept-out' && !isRevoked),
      inviter: options.hosts?.find(host => !/^[\d.]+$/.test(host)),
      own: up?.terminalId,
      first: nodesAt?.terminalId,
      clusterId: services()?.replica.epoch,
      addressNear,
    }
  }

  return {
    nodeAgent,
    packs: async () => (await import('../../services/packs')).savedPacksIn(options.dataDir),
    topology: () => topologyOf(nodeAgent()?.state().house, services()?.replica.state, whereabouts()),
    async checkManager(given) {
      check ??= import('../../services/computers/managers').then(({ checkingManagers }) =>
        checkingManagers(keptIn(options.dataDir).managers, clock),
      )
      return (await check)(given)
    },
    async takeOver(by) {
      const { takeOver } = await import('../../services/computers/take-over')
      await takeOver(nodeAgent(), { by, seen: services()?.replica.state.revision, clock })
    },
    vouch: user => watch()?.vouch(user),
    chooseCluster: choice => watch()?.choose(choice) ?? Promise.reject(refused('no-second-cluster')),
    restorer() {
      restorer ??= import('./open-rescue').then(async ({ openRestorer }) =>
        running.add(await openRestorer(options, clock, nodeAgent)),
      )
      return restorer
    },
  }
}
