import pino from 'pino'
import type { Stop, Topology } from '#shared/computers/topology'
import { readAccess } from '../../../cluster/data-folder'
import { followNodeAgent, type NodeAgent } from '../../../cluster/node-agent'
import { statesOf } from '../../../terminal/states'

/** Runs `work` with the data folder's node agent, if it has one, starting the agent if necessary. */
export async function withNodeAgent<T>(
  dataDir: string,
  work: (nodeAgent: NodeAgent | undefined) => Promise<T>,
): Promise<T> {
  const { keeper: folder } = (await readAccess(dataDir)) ?? {}
  const log = pino({ level: 'error' }, pino.destination(2))
  const nodeAgent = folder === undefined ? undefined : await followNodeAgent({ dataDir, keeper: folder, log })
  return work(nodeAgent).finally(nodeAgent?.close)
}

/** @returns the topology once it meets the condition, or its current state on timeout */
export async function topologyWhen(
  nodeAgent: NodeAgent,
  isWanted: (topology: Topology) => boolean,
  withinMs = 20_000,
): Promise<Topology> {
  for await (const { house: topology } of statesOf(nodeAgent, AbortSignal.timeout(withinMs)))
    if (isWanted(topology)) break
  return nodeAgent.state().house
}

export const hasStarted = ({ stop }: Topology): boolean => stop?.is !== 'starting'

export function stopSentence(stop: Stop): string {
  switch (stop.is) {
    case 'starting':
      return 'The computers have not elected a leader yet.'
    case 'switch-on':
      return `Switch on ${stop.needed < stop.names.length ? `${stop.needed} of these: ` : ''}${stop.names.join(', ')}. Sales will then resume automatically.`
    case 'asking':
      return `Cannot reach ${stop.names.join(', ')}. If no one has failed over there, run: computers --sell-here`
    case 'damaged':
      return `The data on ${stop.names.join(', ')} is lost or cannot be loaded. Fail over with take-over, or restore a backup.`
    case 'taking-over':
      return 'Failover to this computer is in progress.'
    case 'shut-out':
      return 'This computer was replaced or reported stolen. Start it with --join and a new code.'
    case 'clone':
      return 'This computer is a clone of another running computer. Start it with --join and a new code.'
  }
}
