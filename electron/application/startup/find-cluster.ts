import { setTimeout as pause } from 'node:timers/promises'
import type { Message } from '#shared/base/message'
import { coded } from '#shared/languages/coded'
import { defaultCacheDir, hadVenue } from '../../cluster/data-folder'
import { obtainEtcd, startLocalCluster, startRestartable } from '../../cluster/etcd/local'
import { followNodeAgent } from '../../cluster/node-agent'
import type { Home } from '../../terminal/home'
import { Running } from '../../terminal/running'
import type { StatusBoard } from '../../terminal/status'
import type { AppOptions } from './options'

export interface FoundCluster extends Home {
  /** The endpoints at start-up. */
  endpoints: readonly string[]
  /** Returns the name of the node at this endpoint. */
  nameOf(endpoint: string): string
}

export const loadClient = () => import('../../cluster/etcd/connection')

/** A `findCluster` that is under way. It needs little code, so a host begins it before loading the rest of the application. */
export interface ClusterSearch {
  /** What the search has started. The terminal adds its own parts, and closes them all. */
  readonly running: Running
  /** Resolves once the nodes or the node agent are starting, or etcd is downloading. This process is then free to load code. */
  readonly begun: Promise<unknown>
  readonly found: Promise<FoundCluster>
  /** Shows the search's current step and all later ones. */
  showOn(status: Progress): void
}

type Progress = Pick<StatusBoard, 'starting'>

/** The window must not wait for a search that is held up, for example by the nodes of an earlier run. */
const beginsWithinMs = 3_000

export function searchCluster(options: AppOptions): ClusterSearch {
  const running = new Running()
  let step: Message | undefined
  let shownOn: Progress | undefined
  const starting = (next: Message) => {
    step = next
    shownOn?.starting(next)
  }
  let onBegun = () => {}
  const begun = new Promise<void>(resolve => {
    onBegun = resolve
  })
  const found = findCluster({ ...options, onBegun }, { starting }, running)
  found.then(onBegun, onBegun)
  return {
    running,
    begun: Promise.race([begun, pause(beginsWithinMs, undefined, { ref: false })]),
    found,
    showOn(status) {
      shownOn = status
      if (step) status.starting(step)
    },
  }
}

/** Finds the cluster, either on the venue's computers or at the given endpoints. If neither applies, starts a local cluster. */
export async function findCluster(
  options: AppOptions & { onBegun?(): void },
  status: Progress,
  running: Running,
): Promise<FoundCluster> {
  const { dataDir, endpoints, hosts, nodes: count = 3, log, onBegun } = options
  if (options.keeper) {
    const nodeAgent = running.add(
      await followNodeAgent({ ...options, keeper: options.keeper, stays: options.hasWindow }),
    )
    return { runBy: 'computers', nodeAgent, endpoints: nodeAgent.state().endpoints, nameOf: bare }
  }
  if (endpoints && endpoints.length > 0)
    return { runBy: hosts ? 'inviting-till' : 'others', endpoints, nameOf: bare }
  status.starting(coded.start.lookingForEtcd())
  const forData = { cacheDir: defaultCacheDir(), data: dataDir, log }
  const onProgress = (slowStep: Message) => {
    status.starting(slowStep)
    onBegun?.()
  }
  const binary = await obtainEtcd({ ...forData, onProgress })
  const findNewer = () => obtainEtcd(forData)
  status.starting(coded.start.startingNodes())
  const usedBefore = hadVenue(dataDir)
  const nodes = await startRestartable(() =>
    startLocalCluster({ dataDir, nodes: count, binary, findNewer, log, usedBefore, onBegun }),
  )
  running.atEnd(() => nodes.stop())
  return {
    runBy: 'this-till',
    endpoints: nodes.endpoints,
    nodes,
    nameOf: endpoint => nodes.nodes.find(node => node.endpoint === endpoint)?.name ?? endpoint,
  }
}

const bare = (endpoint: string) => endpoint.replace(/^https?:\/\//, '')
