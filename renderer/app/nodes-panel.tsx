import { Popover } from '@base-ui/react/popover'
import { Link } from 'wouter'
import type { TerminalStatus } from '#shared/base/system-contract'
import { useToDo } from '../features/cluster/health/use-to-do'
import { type DataNode, holdersOf } from '../features/computers/holders'
import { useComputers } from '../stores/computers'
import { useTimeZone } from '../stores/terminal'
import { Dot, Tag } from '../ui/chip'
import { clockTime } from '../ui/dates'
import { appText, count } from '../ui/text'
import type { ClusterState } from './cluster-state'

/** Lists the nodes, and shows how up to date this till's data is. */
export function NodesPanel({ state }: { state: ClusterState }) {
  const text = appText.nodes
  const holders = holdersOf(useComputers(({ topology }) => topology))
  return (
    <>
      <Popover.Title className="border-line border-b px-4 py-3 text-panel">
        {holders.length > 1 ? text.computers : text.title}
      </Popover.Title>
      {'status' in state ? (
        <KnownNodes status={state.status} holders={holders} />
      ) : (
        <p className="px-4 py-3 text-ink-soft">
          {state.is === 'disconnected' ? appText.disconnected.title : text.none}
        </p>
      )}
    </>
  )
}

/** A computer, or a node. */
type NodeListItem = Pick<DataNode, 'name' | 'answers' | 'leader'> &
  Partial<Record<'id' | 'endpoint' | 'version', string | undefined>>

function KnownNodes({ status, holders }: { status: TerminalStatus; holders: readonly DataNode[] }) {
  const text = appText.nodes
  const timeZone = useTimeZone()
  const warnings = useToDo()
  const listed: readonly NodeListItem[] = holders.length > 0 ? holders : status.nodes
  const nodes = [...listed].sort((a, b) => a.name.localeCompare(b.name))
  return (
    <>
      <ul>
        {nodes.map(node => (
          <li
            key={node.id ?? node.endpoint}
            className="flex items-center gap-2.5 border-line border-b px-4 py-2"
          >
            <Dot tone={node.answers ? 'ok' : 'danger'} />
            <div className="min-w-0 grow">
              <p className="flex items-center gap-2 text-label">
                {node.name}
                {node.leader && <Tag tone="accent">{text.leader}</Tag>}
              </p>
              <p className="truncate text-ink-faint text-meta">
                {[node.endpoint, node.version && `etcd ${node.version}`].filter(Boolean).join(' · ')}
              </p>
            </div>
            <Tag tone={node.answers ? 'ok' : 'danger'}>{node.answers ? text.answers : text.silent}</Tag>
          </li>
        ))}
      </ul>
      <dl className="grid grid-cols-[1fr_auto] gap-x-4 gap-y-1 px-4 py-3 [&>dd]:text-right">
        <dt className="text-ink-soft">{text.confirmation}</dt>
        <dd>
          {status.confirmMs === undefined
            ? text.confirmationNone
            : appText.nodes.milliseconds(status.confirmMs)}
        </dd>
        {status.syncedAt && (
          <>
            <dt className="text-ink-soft">{text.revision}</dt>
            <dd>{count(status.revision)}</dd>
            <dt className="text-ink-soft">{text.synced}</dt>
            <dd>{clockTime(status.syncedAt, timeZone)}</dd>
          </>
        )}
      </dl>
      {warnings.length > 0 && (
        <section className="border-line border-t px-4 py-3">
          <h3 className="text-label text-warn">
            <Popover.Close
              nativeButton={false}
              render={<Link href="/cluster/health" className="underline" />}
            >
              {text.warnings}
            </Popover.Close>
          </h3>
          <ul className="mt-1 list-disc pl-4 text-ink-soft">
            {warnings.map(({ is, says }) => (
              <li key={is}>{says}</li>
            ))}
          </ul>
        </section>
      )}
    </>
  )
}
