import { Check, X } from 'lucide-react'
import { Link } from 'wouter'
import {
  type IntegrityCheckResult,
  type IntegrityCheckState,
  type IntegrityCheckTopic,
  type IntegrityCheckViolation,
  integrityCheckTopics,
} from '#shared/cluster/integrity-check-contract'
import { useTimeZone } from '../../../stores/terminal'
import { useUndecided } from '../../../stores/use-undecided'
import { Card } from '../../../ui/card'
import { Tag } from '../../../ui/chip'
import { classes } from '../../../ui/classes'
import { clockTime, shortDay } from '../../../ui/dates'
import { LeftOpenList } from '../../../ui/left-open-list'
import { keyPath, orderPath } from '../../../ui/paths'
import { worded } from '../../../ui/text'
import { integrityCheckText as text } from '../../../ui/text/later'
import { Progress } from './progress'
import { verdictOf } from './verdict'

const tones = { same: 'ok', differ: 'danger', silent: 'warn' } as const

/** Shows whether each running till's data matched the cluster's. */
function Tills({ terminals }: Pick<IntegrityCheckResult, 'terminals'>) {
  if (!terminals)
    return (
      <Card title={text.tills} className="min-h-0">
        <p className="px-4 py-2.5">{text.unaskedWhy}</p>
      </Card>
    )
  const tills = (['differ', 'silent', 'same'] as const).flatMap(how =>
    terminals[how].map(terminalId => ({ terminalId, how })),
  )
  return (
    <Card title={text.tills} className="min-h-0">
      <p className="px-4 pt-2.5 pb-1 text-ink-soft text-meta">{text.tillsHint}</p>
      {/* biome-ignore lint/a11y/noNoninteractiveTabindex: what scrolls must be reachable by keyboard */}
      <ul aria-label={text.tills} tabIndex={0} className="min-h-0 overflow-auto">
        {tills.map(({ terminalId, how }) => (
          <li key={terminalId} className="flex min-h-9 items-center justify-between px-4">
            <span className="text-label">{terminalId}</span>
            <Tag tone={tones[how]}>{text.till[how]}</Tag>
          </li>
        ))}
      </ul>
      {tills.length === 0 && <p className="px-4 py-2">{text.noTills}</p>}
      {terminals.silent.length > 0 && (
        <p className="border-line border-t px-4 py-2.5 text-ink-soft text-meta">{text.silentNext}</p>
      )}
    </Card>
  )
}

/** An integrity check's result in plain language: the verdict, each topic with its figures, and each till's result. */
export function Result({
  result,
  running,
}: {
  result: IntegrityCheckResult
  running: IntegrityCheckState['running']
}) {
  const timeZone = useTimeZone()
  // The last integrity check may predate the restore.
  const leftOpen = { skippedZ: [], strayCash: [], ...result.leftOpen, ...useUndecided() }
  const { says, box, ink, Icon } = verdictOf({ ...result, leftOpen })
  const checked = integrityCheckTopics.filter(topic => topic !== 'terminals' || result.terminals)
  // Topics with violations come first.
  const topics = checked.sort((a, b) => Number(b in result.found) - Number(a in result.found))
  const at = `${shortDay(result.at, timeZone)} ${clockTime(result.at, timeZone)}`
  return (
    <>
      <section
        role="status"
        className={classes('flex shrink-0 items-center gap-3 rounded-card border px-4 py-3', box)}
      >
        <Icon size={28} aria-hidden className={ink} />
        <div>
          <p className={classes('text-title', ink)}>{says}</p>
          <p className="figures text-ink-soft">{text.when(at, result)}</p>
          {result.isHalfFilled && <p>{text.halfFilled}</p>}
          <LeftOpenList open={leftOpen} />
        </div>
        {running && <Progress {...running} className="ml-auto w-72" />}
      </section>
      <div className="grid min-h-0 grow grid-cols-[minmax(0,1fr)_--spacing(70)] gap-3">
        <Card title={text.checked} className="min-h-0">
          {/* biome-ignore lint/a11y/noNoninteractiveTabindex: what scrolls must be reachable by keyboard */}
          <ul aria-label={text.checked} tabIndex={0} className="min-h-0 overflow-auto">
            {topics.map(topic => (
              <TopicRow key={topic} topic={topic} result={result} />
            ))}
          </ul>
        </Card>
        <Tills terminals={result.terminals} />
      </div>
    </>
  )
}

/** One topic of an integrity check. Shows the figures if it passed. Otherwise shows the violations, their keys and what to do. */
function TopicRow({ topic, result }: { topic: IntegrityCheckTopic; result: IntegrityCheckResult }) {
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
