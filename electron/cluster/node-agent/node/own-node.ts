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
import { type RosterMember, memberOf } from '../rules/roster'
import { furthestOfBoth, leaderIn, type NodeReport } from '../rules/word'
import { adopt, clearFormerNodes, nodeFolder } from './node-folders'
import { type NodeProcess, startNode } from './node-process'
import { Progress } from './progress'

/** How long a computer listens to the others before it judges its node. */
const listensMs = 1_500
/** A node that ends this often in a row, without having served in between, is taken for broken. */
const failuresAtMost = 3
/** Each try to fetch an etcd may download a list of packages. */
const fetchesAgainMs = 5 * 60_000
export const drillMs = 10_000

/** This computer's node for one member of one generation. */
interface Tended {
  home: string
  memberId: string
  /** Where its log ended when it last did not run; undefined without a log. */
  logEnd: number | undefined
  failures: number
  problem?: string | undefined
  running?: { process: NodeProcess; progress: Progress } | undefined
}

export type OwnNode = ReturnType<typeof tendNode>

/** Runs the node that the roll gives this computer, whenever the rules allow it. */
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

  /** @returns undefined if it has stopped the node */
  async function watch(tended: Tended, member: RosterMember): Promise<NodeState | undefined> {
    if (!tended.running) return undefined
    const { process, progress } = tended.running
    progress.note((await process.connection.members())[0])
    // A computer that wakes up is like one that starts: somebody may have taken over meanwhile.
    const hasSlept = Date.now() - (memory.now.lastRun?.at ?? 0) > trustedForMs.afterCrash
    if (hasSlept) listensUntil = performance.now() + listensMs
    if (process.hasExited()) failed(tended, await lastComplaint(tended.home))
    if (hasSlept || process.hasExited() || !isWhole(sight(), member, indexOf(tended)))
      return void (await stop())
    // No till sees the quota of a copy, which would stop the venue too. No sale waits for its restart.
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
    // An empty node asks the others who the members are.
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
    // The former data stays until a new node has everything.
    if (hasFormer && (report?.state === 'leads' || report?.state === 'follows')) {
      hasFormer = false
      await clearFormerNodes(parts, home)
    }
  }

  // It must not confirm one more sale while a look is under way.
  memory.onRoll(before => {
    if (before.generation.token !== memory.now.roll.generation.token) node?.running?.process.kill()
  })

  return {
    look: () => queue.execute(look),
    report: () => report,
    connection: () => node?.running?.process.connection,
    /** A person says that nobody has taken over. */
    vouch(): void {
      isVouchedFor = report?.state === 'asking'
    },
    /** The next look starts it again. */
    restart: () => queue.execute(stop),
    drill: () =>
      queue.execute(async () => {
        node?.running?.process.kill()
        await stop()
        restsUntil = drillsUntil = performance.now() + drillMs
      }),
    /** @param work gets the node's folder, if it has one */
    whileStopped: <T>(work: (home: string | undefined, hasRun: boolean) => Promise<T>) =>
      queue.execute(async () => {
        const hasRun = node?.running !== undefined
        await stop()
        return work(node?.home, hasRun)
      }),
  }
}
