import type { ClusterNode } from '#shared/cluster/contract'
import { bytes, count, duration } from '../../../ui/text'
import { healthText } from '../../../ui/text/later'

const { raft: text, unknown, none } = healthText

/** A node's figures in etcd's own terms, for troubleshooting. */
export function RaftFigures({ node }: { node: ClusterNode }) {
  const { endpoint, commitMs, peerMs, dbSizeBytes, alarms, memberId } = node
  // If the node reports its metrics, a missing timing means that there was nothing to measure.
  const missing = node.quotaBytes === undefined ? unknown : none
  const rows = {
    [text.commit]: commitMs === undefined ? undefined : duration(commitMs),
    [text.peers]: peerMs === undefined ? undefined : duration(peerMs),
    [text.size]: dbSizeBytes === undefined ? undefined : bytes(dbSizeBytes),
    [text.behind]: node.behind,
    [text.leaderChanges]: node.leaderChanges,
    [text.proposalsPending]: node.proposalsPending,
    [text.proposalsFailed]: node.proposalsFailed,
    [text.slowApplies]: node.slowApplies,
    [text.alarms]: alarms && (alarms.join(', ') || text.noAlarm),
    [text.term]: node.term,
    [text.memberId]: memberId,
    [text.endpoint]: endpoint?.replace(/^https?:\/\//, ''),
  }
  return (
    <dl className="mt-2 grid gap-0.5 border-line border-t pt-2 text-meta">
      {Object.entries(rows).map(([name, value]) => (
        <div key={name} className="flex justify-between gap-2">
          <dt className="whitespace-nowrap text-ink-soft">{name}</dt>
          <dd className="figures truncate">
            {typeof value === 'number' ? count(value) : (value ?? missing)}
          </dd>
        </div>
      ))}
    </dl>
  )
}
