import type { ReactNode } from 'react'
import type { ClusterHealth, ClusterNode } from '#shared/cluster/contract'
import { slowFsyncMs } from '#shared/cluster/history'
import { useComputers } from '../../../stores/computers'
import { useTimeZone } from '../../../stores/terminal'
import { Card } from '../../../ui/card'
import { Tag } from '../../../ui/chip'
import { clockTime } from '../../../ui/dates'
import { Meter } from '../../../ui/meter'
import { Sparkline } from '../../../ui/sparkline'
import { type DataTableColumn, Table } from '../../../ui/table'
import { bytes, count, duration } from '../../../ui/text'
import { healthText as text } from '../../../ui/text/later'
import { type NodeRow, nodeRows, quotaOf } from './node-rows'
import { highest, type Period } from './periods'

const noteLook = 'block text-ink-faint text-meta'

/** The figures of `etcdctl endpoint status` for each node, with its latencies over the charted periods. */
export function NodeTable({ health, periods }: { health: ClusterHealth; periods: readonly Period[] }) {
  const topology = useComputers(state => state.topology)
  const timeZone = useTimeZone()
  const rows = nodeRows(health, topology)
  const quotaBytes = quotaOf(rows)

  const column = (
    id: keyof typeof text.columns,
    cell: (row: NodeRow) => ReactNode,
  ): DataTableColumn<NodeRow> => ({
    id,
    title: text.columns[id],
    cell,
    className: 'figures whitespace-nowrap',
  })
  /** A cell for a figure that the node may not have reported. */
  const figure =
    <Key extends keyof ClusterNode>(
      key: Key,
      show: (value: NonNullable<ClusterNode[Key]>, row: NodeRow) => ReactNode,
    ) =>
    (row: NodeRow) => {
      const value = row.node?.[key]
      if (value !== undefined && value !== null) return show(value, row)
      return <span className="text-ink-faint">{row.node?.answers ? text.unknown : text.none}</span>
    }
  const latency = (key: 'roundTripMs' | 'fsyncMs') =>
    column(key, row => (
      <span className="flex narrow:flex-col narrow:items-start items-center gap-x-2">
        <span className="w-13">{figure(key, duration)(row)}</span>
        <Sparkline
          values={periods.map(({ points }) => highest(points.map(({ nodes }) => nodes[row.name]?.[key])))}
          className="h-5 narrow:h-3.5 narrow:w-14 w-20"
        />
      </span>
    ))

  const columns = [
    column('node', ({ name, where, node }) => (
      <span title={[name, ...where, node?.memberId].filter(Boolean).join(' · ')} className="grid min-w-25">
        <span dir="auto" className="truncate text-label">
          {name}
        </span>
        <span className={`${noteLook} whitespace-normal`}>{where.join(' · ')}</span>
      </span>
    )),
    column('role', row => (
      <>
        {figure('role', role => (
          <Tag tone={role === 'leader' ? 'accent' : 'neutral'}>{text.roles[role]}</Tag>
        ))(row)}
        <span className={noteLook}>{row.duty}</span>
      </>
    )),
    column('health', ({ tone, state, node }) => (
      <span title={topology?.isShared ? undefined : node?.problem}>
        <Tag tone={tone}>{state}</Tag>
        {node?.since && !node.answers && (
          <span className={noteLook}>{text.since(clockTime(node.since, timeZone))}</span>
        )}
      </span>
    )),
    column('index', row => (
      <>
        {figure('index', count)(row)}
        {row.node?.term !== undefined && <span className={noteLook}>{text.term(row.node.term)}</span>}
      </>
    )),
    column('lag', figure('behind', count)),
    column(
      'database',
      figure('dbSizeBytes', size => (
        <>
          {bytes(size)}{' '}
          {quotaBytes !== undefined && (
            <span className="narrow:block text-ink-faint">{text.ofQuota(quotaBytes)}</span>
          )}
          {quotaBytes !== undefined && (
            <Meter share={size / quotaBytes} tone="accent" className="mt-1 narrow:hidden" />
          )}
        </>
      )),
    ),
    latency('roundTripMs'),
    latency('fsyncMs'),
    column('version', figure('version', String)),
  ]
  return (
    <Card className="overflow-hidden narrow:text-meta [&_:is(td,th):first-child]:pl-4 [&_:is(td,th)]:px-2 narrow:[&_:is(td,th)]:px-1">
      <Table caption={text.nodes} columns={columns} rows={rows} rowKey={({ id }) => id} />
      <p className="px-4 py-1.5 text-ink-faint text-meta">
        {text.explained(slowFsyncMs)}{' '}
        {health.nodes.some(({ endpoint }) => endpoint === undefined) && `${text.notAsked} `}
        {health.nodes.some(node => node.answers && node.quotaBytes === undefined) && text.notReported}
      </p>
    </Card>
  )
}
