import type { ClusterFinding } from '#shared/cluster/contract'
import { slowFsyncMs } from '#shared/cluster/history'
import { keepsUsersApart, meetsFloor } from '../local/obtain/versions'
import type { MemberStatus } from '../model'
import type { MonitoredNode } from './node'
import { countsOverMs } from './pace'

/**
 * The thresholds from etcd's own alerts (etcd `contrib/mixin/mixin.libsonnet`). Durations are 99th percentiles in
 * milliseconds, counts are per fifteen minutes, and shares are fractions.
 */
export const troubleAt = {
  fsyncMs: slowFsyncMs,
  commitMs: 250,
  peerMs: 150,
  leaderChanges: 4,
  /** Five a second. */
  proposalsFailed: 5 * 15 * 60,
  quotaShare: 0.95,
  inUseShare: 0.5,
  /** If less data than this is in use, defragmenting is not worth the pause. */
  inUseFromBytes: 100 * 1024 ** 2,
}

/** Whether the problem is with the node's certificate. A TLS alert means instead that the node rejected our certificate. */
const isAboutCertificate = (problem: string) => /certificate/i.test(problem) && !/alert/i.test(problem)

type ObservedNode = Pick<MonitoredNode, 'name' | 'status' | 'pace'>

/**
 * @param onPurpose how many of the recent leader changes were requested
 * @returns the node's current problems
 */
function findingsOf(
  { status, pace }: ObservedNode,
  all: readonly ObservedNode[],
  onPurpose: number,
): ClusterFinding[] {
  // This terminal cannot query the member, but that does not mean that the member is unhealthy.
  if (!status) return []
  if (!status.answers) return [{ is: isAboutCertificate(status.problem) ? 'certificate' : 'silent' }]
  const { dbSizeBytes = 0, dbInUseBytes = 0, alarms = [] } = status
  // An alarm on one member blocks writes on all of them, and they all hold the same data.
  const isFull = all.some(node => node.status?.answers && node.status.alarms?.includes('NOSPACE'))
  const above = (is: ClusterFinding['is'], value: number | undefined, limit: number): ClusterFinding[] =>
    value !== undefined && value > limit ? [{ is, value, limit }] : []
  const unused = dbInUseBytes / dbSizeBytes < troubleAt.inUseShare && dbInUseBytes > troubleAt.inUseFromBytes
  return [
    ...(alarms.includes('CORRUPT') ? [{ is: 'corrupt' } as const] : []),
    ...(isFull ? [{ is: 'full' } as const] : []),
    ...(pace
      ? [
          ...above('little-space', dbSizeBytes / pace.quotaBytes, troubleAt.quotaShare),
          ...above('slow-disk', pace.fsyncMs, troubleAt.fsyncMs),
          ...above('slow-commit', pace.commitMs, troubleAt.commitMs),
          ...above('slow-peers', pace.peerMs, troubleAt.peerMs),
          ...above('restless', pace.leaderChanges - onPurpose, troubleAt.leaderChanges - 1),
          ...above('failing', pace.proposalsFailed, troubleAt.proposalsFailed),
        ]
      : []),
    ...(unused ? [{ is: 'much-unused', value: dbInUseBytes / dbSizeBytes } as const] : []),
    ...aboutVersion(status),
  ]
}

function aboutVersion({ version, hasUsers }: MemberStatus & { answers: true }): ClusterFinding[] {
  if (version === undefined) return []
  if (!meetsFloor(version)) return [{ is: 'old-version' }]
  return hasUsers && !keepsUsersApart(version) ? [{ is: 'users-read-too-much' }] : []
}

/** Findings that count only after ten minutes, as in etcd's alerts. One slow write does not mean that the disk is slow. */
const measured: readonly ClusterFinding['is'][] = [
  'little-space',
  'slow-disk',
  'slow-commit',
  'slow-peers',
  'failing',
  'much-unused',
]
const lastsMs = 10 * 60_000

/** Suppresses measured findings until they have lasted long enough. A missed response neither starts nor ends a finding. */
export class LastingFindings {
  /** The current measured findings and the time at which each began, keyed by node and kind. */
  #begun = new Map<string, { finding: ClusterFinding; at: number }>()
  #handOvers = new HandOvers()

  /**
   * @param now milliseconds on a monotonic clock
   * @param all the cluster's nodes, including this one
   */
  of(node: ObservedNode, now: number, all: readonly ObservedNode[] = [node]): ClusterFinding[] {
    const found = findingsOf(node, all, this.#handOvers.among(all, now))
    if (!node.status?.answers) return found
    const { dbSizeBytes } = node.status
    const lasting = measured.flatMap(is => {
      const key = `${node.name} ${is}`
      const finding = found.find(each => each.is === is)
      const isMeasured = (is === 'much-unused' ? dbSizeBytes : node.pace) !== undefined
      if (finding) this.#begun.set(key, { finding, at: this.#begun.get(key)?.at ?? now })
      else if (isMeasured) this.#begun.delete(key)
      const begun = this.#begun.get(key)
      return begun && now - begun.at >= lastsMs ? begun.finding : []
    })
    return [...found.filter(({ is }) => !measured.includes(is)), ...lasting]
  }
}

/**
 * Counts requested leader changes. Only the old leader records such a change, so this class remembers the change while
 * that node is unreachable and after the node restarts.
 */
class HandOvers {
  #counted = new Map<string, number>()
  #seenAt: number[] = []

  /** @param now milliseconds on a monotonic clock */
  among(nodes: readonly Pick<MonitoredNode, 'name' | 'pace'>[], now: number): number {
    let told = 0
    for (const { name, pace } of nodes) {
      if (!pace) continue
      for (let n = this.#counted.get(name) ?? 0; n < pace.handOvers; n++) this.#seenAt.push(now)
      this.#counted.set(name, pace.handOvers)
      told += pace.handOvers
    }
    // The change drops out of the other nodes' counts at one of their next readings.
    this.#seenAt = this.#seenAt.filter(at => now - at < countsOverMs + 60_000)
    return Math.max(told, this.#seenAt.length)
  }
}
