import { Check, Minus, TriangleAlert, X } from 'lucide-react'
import { type ConnectionStep, connectionSteps, type NodeTest } from '#shared/tills/connection-test'
import { Card } from '../../../ui/card'
import { Tag } from '../../../ui/chip'
import { accessText, explain } from '../../../ui/text/later'

const text = accessText.result

/** Shows how far a connection test got with each node, and what to do about any failure. */
export function WayCard({ nodes }: { nodes: readonly NodeTest[] | undefined }) {
  return (
    <Card title={text.title} className="min-h-0">
      {/* biome-ignore lint/a11y/noNoninteractiveTabindex: what scrolls must be reachable by keyboard */}
      <div role="status" tabIndex={0} className="min-h-0 overflow-auto">
        {nodes ? (
          nodes.map(node => <NodeWay key={node.endpoint} node={node} />)
        ) : (
          <p className="p-4 text-ink-soft">{text.none}</p>
        )}
      </div>
    </Card>
  )
}

function NodeWay({ node }: { node: NodeTest }) {
  const wrong = node.problem && explain(node.problem)
  const isOpen = isReadable(node.endpoint)
  return (
    <section className="grid gap-2 border-line border-b px-4 py-3 last:border-b-0">
      <h3 className="flex items-center gap-2">
        <span className="min-w-0 grow truncate text-label">{node.endpoint}</span>
        <Tag tone={wrong ? 'danger' : 'ok'}>{wrong ? text.stopped : text.well(node.version)}</Tag>
      </h3>
      {wrong ? (
        <Steps endpoint={node.endpoint} wrong={wrong} />
      ) : (
        <p className="text-ink-soft">{text.allWell}</p>
      )}
      {node.belowFloor && !wrong && <Warning>{text.old}</Warning>}
      {node.usersReadTooMuch && !wrong && <Warning>{text.readTooMuch}</Warning>}
      {node.isVersionHidden && !wrong && <Warning>{text.hidden}</Warning>}
      {isOpen && !wrong && <Warning>{text.open}</Warning>}
    </section>
  )
}

/** The steps that passed, the one that failed, and those that were not tried. */
function Steps({ endpoint, wrong }: { endpoint: string; wrong: ReturnType<typeof explain> }) {
  const steps = stepsTo(endpoint)
  const end = steps.indexOf(wrong.step)
  return (
    <ol className="grid gap-1">
      {steps.map((step, at) => (
        <li key={step} className="grid grid-cols-[--spacing(4)_minmax(0,1fr)] gap-x-2">
          {at < end && <Check size={14} aria-hidden className="mt-0.5 text-ok" />}
          {at === end && <X size={14} aria-hidden className="mt-0.5 text-danger" />}
          {at > end && <Minus size={14} aria-hidden className="mt-0.5 text-ink-faint" />}
          {at === end ? (
            <span>
              <strong className="font-[550]">{wrong.what}</strong>{' '}
              <span className="text-ink-soft">{wrong.next}</span>
            </span>
          ) : (
            <span className={at > end ? 'text-ink-faint' : ''}>{accessText.steps[step]}</span>
          )}
        </li>
      ))}
    </ol>
  )
}

function Warning({ children }: { children: string }) {
  return (
    <p className="flex gap-2 text-warn">
      <TriangleAlert size={14} aria-hidden className="mt-0.5 shrink-0" />
      {children}
    </p>
  )
}

/** An unencrypted connection has no certificate steps. */
function stepsTo(endpoint: string): ConnectionStep[] {
  const all = [...connectionSteps]
  return endpoint.startsWith('https:') ? all : all.filter(step => !step.endsWith('certificate'))
}

/** Whether others on the network can read the traffic to this endpoint. */
const isReadable = (endpoint: string) => /^http:\/\/(?!127\.|localhost|\[::1\])/.test(endpoint)
