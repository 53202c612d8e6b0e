import { Popover } from '@base-ui/react/popover'
import { Check, CircleAlert, X } from 'lucide-react'
import { useEffect, useState } from 'react'
import type { ReadinessFinding } from '#shared/cluster/readiness-contract'
import { terminal } from '../../../transport'
import { Button } from '../../../ui/button'
import { classes } from '../../../ui/classes'
import { FailureCallout } from '../../../ui/failure-callout'
import { floatingLook } from '../../../ui/floating-look'
import { Spinner } from '../../../ui/spinner'
import { readinessText as text } from '../../../ui/text/later'
import { useAction } from '../../../ui/use-action'

const weight = { 'not-ready': 0, unanswered: 0, mind: 1, ready: 2 } as const
const verdicts = [
  { says: text.no, tone: 'text-danger' },
  { says: text.mind, tone: 'text-warn' },
  { says: text.yes, tone: 'text-ok' },
] as const

/** The button that runs the readiness checks before the doors open. */
export function ReadyButton() {
  return (
    <Popover.Root>
      <Popover.Trigger render={<Button>{text.ask}</Button>} />
      <Popover.Portal>
        <Popover.Positioner align="end" sideOffset={6} className="z-20">
          <Popover.Popup aria-label={text.ask} className={classes(floatingLook, 'w-110')}>
            <Findings />
          </Popover.Popup>
        </Popover.Positioner>
      </Popover.Portal>
    </Popover.Root>
  )
}

/** Runs the readiness checks. Failed checks are listed first, each with a suggested fix. */
function Findings() {
  const [findings, setFindings] = useState<readonly ReadinessFinding[]>()
  const { state, busy, run } = useAction(async () =>
    setFindings((await terminal.readiness.look({})).findings),
  )
  useEffect(() => void run(), [run])
  // The "selling" finding already reports that the cluster is full.
  const isFull = findings?.some(({ about, state }) => about === 'selling' && state === 'full')
  const sorted = (findings ?? [])
    .filter(({ about }) => !isFull || about !== 'space')
    .sort((a, b) => weight[a.is] - weight[b.is])
  const verdict = verdicts[sorted[0] ? weight[sorted[0].is] : 2]
  return (
    <div className="flex max-h-[min(--spacing(140),80vh)] flex-col">
      <div className="flex min-h-12 items-center justify-between gap-3 border-line border-b px-4">
        <p role="status" className={classes('text-panel', findings && !busy && verdict?.tone)}>
          {findings && !busy ? verdict?.says : text.looking}
        </p>
        {busy ? (
          <Spinner />
        ) : (
          <Button size="small" onClick={() => void run()}>
            {text.again}
          </Button>
        )}
      </div>
      <FailureCallout state={state} />
      {/* biome-ignore lint/a11y/noNoninteractiveTabindex: what scrolls must be reachable by keyboard */}
      <ul aria-label={text.ask} tabIndex={0} className="min-h-0 overflow-auto py-1.5">
        {sorted.map(finding => (
          <Finding key={finding.about} finding={finding} />
        ))}
      </ul>
    </div>
  )
}

const marks = [
  { Icon: X, tone: 'text-danger' },
  { Icon: CircleAlert, tone: 'text-warn' },
  { Icon: Check, tone: 'text-ok' },
] as const

function Finding({ finding }: { finding: ReadinessFinding }) {
  const { ready, wrong, next, unanswered } = text.checks[finding.about]
  const { Icon, tone } = marks[weight[finding.is]]
  const says = { ready, mind: wrong, 'not-ready': wrong, unanswered: () => unanswered }[finding.is]
  return (
    <li className="flex gap-2.5 px-4 py-1">
      <Icon size={16} aria-hidden className={classes('mt-0.5 shrink-0', tone)} />
      <div className="min-w-0">
        <p className={classes('figures', finding.is !== 'ready' && 'font-[550]')}>{says(finding)}</p>
        {finding.is !== 'ready' && (
          <p className="text-ink-soft">{typeof next === 'string' ? next : next(finding)}</p>
        )}
      </div>
    </li>
  )
}
