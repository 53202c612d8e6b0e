import { Check, X } from 'lucide-react'
import { Link } from 'wouter'
import type {
  IntegrityCheckResult,
  IntegrityCheckTopic,
  IntegrityCheckViolation,
} from '#shared/cluster/integrity-check-contract'
import { keyPath, orderPath } from '../../../ui/paths'
import { worded } from '../../../ui/text'
import { integrityCheckText as text } from '../../../ui/text/later'

/** One topic of an integrity check. Shows the figures if it passed. Otherwise shows the violations, their keys and what to do. */
export function TopicRow({ topic, result }: { topic: IntegrityCheckTopic; result: IntegrityCheckResult }) {
  const { holds, wrong, next } = text.topics[topic]
  const found = result.found[topic] ?? 0
  if (found === 0)
    return (
      <li className="flex min-h-10 items-center gap-3 border-line border-b px-4 py-2 last:border-b-0">
        <Check size={16} aria-hidden className="shrink-0 text-ok" />
        <span className="figures">{holds(result)}</span>
      </li>
    )
  const told = result.violations.filter(violation => violation.topic === topic)
  return (
    <li className="flex gap-3 border-line border-b px-4 py-2.5 last:border-b-0">
      <X size={16} aria-hidden className="mt-0.5 shrink-0 text-danger" />
      <div className="min-w-0 grow">
        <p className="figures text-danger text-label">{wrong(found)}</p>
        <p>
          <span className="font-[550]">{text.next}:</span> {next}
        </p>
        <ul className="mt-1.5 grid gap-1.5">
          {told.map(violation => (
            <Violation key={`${worded(violation.sentence)} ${violation.keys.join()}`} violation={violation} />
          ))}
        </ul>
        {found > told.length && <p className="mt-1 text-ink-soft">{text.more(found - told.length)}</p>}
      </div>
    </li>
  )
}

const orderPrefix = 'order:'

function Violation({ violation: { sentence, keys, detail } }: { violation: IntegrityCheckViolation }) {
  const orderId = keys.find(key => key.startsWith(orderPrefix))?.slice(orderPrefix.length)
  return (
    <li className="rounded-control bg-sunken px-3 py-2 text-meta">
      <p className="text-ink-soft">{worded(sentence)}</p>
      <p className="break-words">{worded(detail)}</p>
      <p className="mt-0.5 flex flex-wrap gap-x-3 gap-y-0.5">
        {keys.map(key => (
          <Link
            key={key}
            href={keyPath(key)}
            title={text.look(key)}
            className="break-all font-mono text-accent underline-offset-2 hover:underline"
          >
            {key}
          </Link>
        ))}
        {orderId !== undefined && (
          <Link
            href={orderPath(orderId)}
            className="ml-auto font-[550] text-accent underline-offset-2 hover:underline"
          >
            {text.openOrder}
          </Link>
        )}
      </p>
    </li>
  )
}
