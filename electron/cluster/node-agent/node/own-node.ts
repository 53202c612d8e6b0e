import { bulkhead } from 'cockatiel'
import type { NodeState } from '#shared/computers/topology'
import { owe } from '../../etcd/backup/replace-cluster'
import type { EtcdBinary } from '../../etcd/local'
import { LocalClusterFailure, messageOf } from '../../etcd/local/failure'
import { readLogEnd } from '../../etcd/local/log-end'
import { nodeDataPath } from '../../etcd/local/node-arguments'
import { lastComplaint } from '../../etcd/local/node-log'
import type { NodeAgentDependencies } from '../parts'
import { isWhole, startsUnasked, trustedForMs } from '../rules/may-start'
import { memberOf, type RosterMember } from '../rules/roster'
import { furthestOfBoth, leaderIn, type NodeReport } from '../rules/word'
import { adopt, clearFormerNodes, nodeFolder } from './node-folders'
import { type NodeProcess, startNode } from './node-process'
import { Progress } from './progress'

/** How long a computer listens to the other computers before deciding whether to start its node. */
const listensMs = 1_500
/** A node is considered broken if it exits this many times in a row without serving in between. */
const failuresAtMost = 3
/** Each attempt to fetch etcd may download a package list. */
const fetchesAgainMs = 5 * 60_000
export const drillMs = 10_000

/** This computer's node for one member of one generation. */
interface Tended {
  home: string
  memberId: string
  /** The end of the node's log when the node was last stopped, or undefined if it has no log. */
  logEnd: number | undefined
  failures: number
  problem?: string | undefined
  running?: { process: NodeProcess; progress: Progress } | undefined
}

export type OwnNode = ReturnType<typeof tendNode>

/** Runs the node that the roster assigns to this computer, whenever the rules allow it. */
export function tendNode(
  parts: NodeAgentDependencies & { etcd(): Promise<EtcdBinary>; isBarred(): boolean; hearsAll(): boolean },
) {
  const { identity, memory, folder, sight, log } = parts
  const queue = bulkhead(1, Number.MAX_SAFE_INTEGER)
  let node: Tended | undefined
  let report: NodeReport | undefined
  let listensUntil = performance.now() + listensMs
  let restsUntil = 0
  let drillsUntil = 0
  let isVouchedFor = false
  let hasFormer = true

  const indexOf = ({ logEnd, running }: Tended) =>
    running ? Math.max(logEnd ?? 0, running.progress.index) : logEnd

  function logEndIn(home: string, memberId: string): number | undefined {
    const end = readLogEnd(nodeDataPath(home))
    return end?.memberId === memberId ? end.last.index : undefined
  }

  function noteReached(memberId: string, index: number): void {
    memory.set({ reached: furthestOfBoth(memory.now.roll, memory.now.reached, { [memberId]: index }) })
  }

  async function stop(): Promise<void> {
    if (!node?.running) return
    const { process, progress } = node.running
    node.running = undefined
    report &&= { ...report, state: 'stopped' }
    await process.end()
    node.logEnd = logEndIn(node.home, node.memberId)
    noteReached(node.memberId, Math.min(progress.index, node.logEnd ?? 0))
  }

  function failed(tended: Tended, problem: string | undefined): void {
    tended.problem = problem
    restsUntil = performance.now() + Math.min(15_000, 250 * 2 ** tended.failures++)
    log.warn(
      { 'event.action': 'node-failed', 'error.message': problem },
      'this computer’s node is not running',
    )
  }

  /** @returns undefined if the node had to be stopped */
  async function watch(tended: Tended, member: RosterMember): Promise<NodeState | undefined> {
    if (!tended.running) return undefined
    const { process, progress } = tended.running
    progress.note((await process.connection.members())[0])
    // Treat waking from sleep like a fresh start, because a failover may have happened in the meantime.
    const hasSlept = Date.now() - (memory.now.lastRun?.at ?? 0) > trustedForMs.afterCrash
    if (hasSlept) listensUntil = performance.now() + listensMs
    if (process.hasExited()) failed(tended, await lastComplaint(tended.home))
    if (hasSlept || process.hasExited() || !isWhole(sight(), member, indexOf(tended)))
      return void (await stop())
    // Tills cannot see a standby's quota, but sales would also stop if the standby reached it. Restarting a standby does
    // not delay sales.
    if (!member.votes && process.hasOutgrown()) return void (await stop())

    noteReached(member.memberId, progress.onDisk)
    memory.set({ lastRun: { at: Date.now(), isClean: false } })
    if ((indexOf(tended) ?? 0) < member.since) return 'copying'
    const leader = leaderIn(sight())
    if (!progress.leads && (!progress.answers || !leader || leader === identity.id)) return 'waiting'
    tended.failures = 0
    memory.set({ ledAt: new Date().toISOString() })
    return progress.leads ? 'leads' : 'follows'
  }

  async function startIfAllowed(tended: Tended, member: RosterMember): Promise<NodeState> {
    const seen = sight()
    const idle = (tended.logEnd ?? 0) < member.since ? 'copying' : 'stopped'
    if (!isWhole(seen, member, tended.logEnd)) return 'lost'
    const isListening = performance.now() < listensUntil && !parts.hearsAll()
    if (isListening || performance.now() < restsUntil) return idle
    // An empty node gets the member list from the others.
    if (tended.logEnd === undefined && !leaderIn(seen)) return idle
    if (!isVouchedFor && !startsUnasked(seen, memory.now.lastRun, Date.now())) return 'asking'
    try {
      const etcd = await parts.etcd()
      await memory.commit(() => ({ lastRun: { at: Date.now(), isClean: false } }))
      tended.running = {
        process: await startNode(parts, seen.roll, tended.home, etcd),
        progress: new Progress(),
      }
      isVouchedFor = false
    } catch (error) {
      failed(tended, messageOf(error))
      if (error instanceof LocalClusterFailure && ['etcd-missing', 'checksum'].includes(error.reason)) {
        tended.failures = failuresAtMost
        restsUntil = performance.now() + fetchesAgainMs
      }
    }
    return idle
  }

  async function look(): Promise<void> {
    const { roll: roster, owes } = memory.now
    if (owes) {
      await owe(parts.dataDir, roster.generation.token, owes)
      await memory.commit(() => ({ owes: undefined }))
    }
    const member = parts.isBarred() ? undefined : memberOf(roster, identity.id)
    const home = member && nodeFolder(folder, roster.generation.token, member.memberId)
    if (node?.home !== home) {
      node?.running?.process.kill()
      await stop()
      node = report = undefined
      restsUntil = 0
      hasFormer = true
    }
    if (member && home) {
      const { memberId } = member
      await adopt(parts, home)
      node ??= { home, memberId, logEnd: logEndIn(home, memberId), failures: 0 }
      const state = (await watch(node, member)) ?? (await startIfAllowed(node, member))
      const { term = 0, earlierIndex = 0 } = node.running?.progress ?? {}
      report = { memberId, state, term, earlierIndex, index: indexOf(node) ?? 0, ledAt: memory.now.ledAt }
      if (state === 'stopped' && performance.now() < drillsUntil) report.isInDrill = true
      if (state !== 'lost' && node.failures >= failuresAtMost)
        report = { ...report, state: 'failing', problem: node.problem }
    }
    // Keep the old data until a new node has caught up.
    if (hasFormer && (report?.state === 'leads' || report?.state === 'follows')) {
      hasFormer = false
      await clearFormerNodes(parts, home)
    }
  }

  // Kill the node as soon as the generation changes, even in the middle of a check, so that it cannot confirm another
  // sale.
  memory.onRoll(before => {
    if (before.generation.token !== memory.now.roll.generation.token) node?.running?.process.kill()
  })

  return {
    look: () => queue.execute(look),
    report: () => report,
    connection: () => node?.running?.process.connection,
    /** Records a user's confirmation that no failover has happened. */
    vouch(): void {
      isVouchedFor = report?.state === 'asking'
    },
    /** The next check starts the node again. */
    restart: () => queue.execute(stop),
    drill: () =>
      queue.execute(async () => {
        node?.running?.process.kill()
        await stop()
        restsUntil = drillsUntil = performance.now() + drillMs
      }),
    /** @param work receives the node's folder, if there is one */
    whileStopped: <T>(work: (home: string | undefined, hasRun: boolean) => Promise<T>) =>
      queue.execute(async () => {
        const hasRun = node?.running !== undefined
        await stop()
        return work(node?.home, hasRun)
      }),
  }
}
