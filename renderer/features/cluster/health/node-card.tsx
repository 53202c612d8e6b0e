import type { ClusterNode, NodePoint } from '#shared/cluster/contract'
import { useComputers } from '../../../stores/computers'
import { useTimeZone } from '../../../stores/terminal'
import { Dot, Tag, type Tone } from '../../../ui/chip'
import { clockTime } from '../../../ui/dates'
import { Meter } from '../../../ui/meter'
import { Sparkline } from '../../../ui/sparkline'
import { duration } from '../../../ui/text'
import { healthText as text } from '../../../ui/text/later'
import { RaftFigures } from './raft-figures'

/** etcd's recommended limit for 99th-percentile disk write latency (etcd FAQ, "slow disk"). */
const advisedFsyncMs = 10

function stateOf(
  { answers, endpoint, findings }: ClusterNode,
  isPausing: boolean,
): { tone: Tone; state: string } {
  const { states } = text
  if (endpoint === undefined) return { tone: 'neutral', state: states.unknown }
  if (!answers && isPausing) return { tone: 'neutral', state: states.pausing }
  if (!answers) return { tone: 'danger', state: states.silent }
  for (const fault of ['corrupt', 'full'] as const)
    if (findings.some(({ is }) => is === fault)) return { tone: 'danger', state: states[fault] }
  return findings.length > 0 ? { tone: 'warn', state: states.look } : { tone: 'ok', state: states.well }
}

export interface NodeCardProps {
  node: ClusterNode
  points: readonly NodePoint[]
  /** Whether to also show the figures meant for etcd experts. */
  isAdvanced: boolean
  /** A maintenance task has deliberately paused the node. */
  isPausing?: boolean
}

/** One node's state, speed and space. Any advice is shown above all the nodes. */
export function NodeCard({ node, points, isAdvanced, isPausing = false }: NodeCardProps) {
  const { name, role, version, computer, endpoint } = node
  const { tone, state } = stateOf(node, isPausing)
  const host = endpoint === undefined ? computer : new URL(endpoint).hostname
  const isHere = host === '127.0.0.1' || host === 'localhost'
  // When the venue's computers form the cluster, every node is reached through a local port, so its address and
  // connection errors are not informative.
  const isShared = useComputers(({ topology }) => topology?.isShared)
  const details = [isShared ? undefined : isHere ? text.thisComputer : host, version && `etcd ${version}`]
  return (
    <article
      aria-label={name}
      className="flex flex-col rounded-card border border-line bg-surface px-3.5 py-3 shadow-raised"
    >
      <header className="flex items-center gap-2">
        <Dot tone={tone} />
        <h3 className="min-w-0 truncate text-panel">{name}</h3>
        {role && <Tag tone={role === 'leader' ? 'accent' : 'neutral'}>{text.roles[role]}</Tag>}
        <span className="grow" />
        <Tag tone={tone}>{state}</Tag>
      </header>
      <p className="truncate text-ink-faint text-meta">{details.filter(Boolean).join(' · ')}</p>
      {node.answers ? (
        <Measured node={node} points={points} />
      ) : (
        <Silent {...{ node, isPausing }} isAdvanced={isAdvanced && !isShared} />
      )}
      {isAdvanced && <RaftFigures node={node} />}
    </article>
  )
}

function Silent({
  node: { endpoint, since, problem },
  isAdvanced,
  isPausing,
}: Omit<NodeCardProps, 'points'>) {
  const timeZone = useTimeZone()
  if (endpoint === undefined) return <p className="mt-2 text-ink-soft">{text.notAsked}</p>
  if (isPausing) return <p className="mt-2 text-ink-soft">{text.plannedPause}</p>
  return (
    <>
      {since && <p className="mt-2 text-danger">{text.silentSince(clockTime(since, timeZone))}</p>}
      {isAdvanced && <p className="mt-1 break-words text-ink-soft text-meta">{problem}</p>}
    </>
  )
}

function Measured({ node, points }: Omit<NodeCardProps, 'isAdvanced'>) {
  const { roundTripMs, fsyncMs, dbSizeBytes, quotaBytes } = node
  return (
    <>
      <Metric name={text.roundTrip} ms={roundTripMs} values={points.map(point => point.roundTripMs)} />
      <Metric
        {...{ name: text.fsync, ms: fsyncMs, limit: advisedFsyncMs }}
        values={points.map(point => point.fsyncMs)}
      />
      <div className="mt-2 border-line border-t pt-2">
        <p className="flex justify-between gap-2">
          <span className="text-ink-soft text-meta">{text.database}</span>
          <span>{dbSizeBytes === undefined ? text.unknown : text.used(dbSizeBytes, quotaBytes)}</span>
        </p>
        {quotaBytes !== undefined && (
          <Meter share={(dbSizeBytes ?? 0) / quotaBytes} tone="accent" className="mt-1.5" />
        )}
      </div>
    </>
  )
}

interface MetricProps {
  name: string
  ms: number | undefined
  limit?: number
  values: readonly (number | undefined)[]
}

function Metric({ name, ms, limit, values }: MetricProps) {
  return (
    <div className="mt-2 border-line border-t pt-2">
      <p className="truncate text-ink-soft text-meta">
        {name} {limit !== undefined && <span className="text-ink-faint">{text.advised(limit)}</span>}
      </p>
      <p className="flex items-end justify-between">
        <span className="font-[550]">{ms === undefined ? text.unknown : duration(ms)}</span>
        <Sparkline values={values} limit={limit} className="h-5 w-24 shrink-0" />
      </p>
    </div>
  )
}
